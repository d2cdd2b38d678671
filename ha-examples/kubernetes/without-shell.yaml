# A patch that runs an image without a shell under pk-guard. docs/kubernetes.md explains it.
spec:
  template:
    spec:
      initContainers:
        - name: pk-guard
          # Unlike the default variant, this one is linked statically.
          image: busybox:1.37-musl
          command: [cp, /bin/sh, /bin/sleep, /script/pk-guard, /guard]
          securityContext:
            runAsUser: 65534
          volumeMounts:
            - name: script
              mountPath: /script
            - name: guard
              mountPath: /guard
      containers:
        - name: shop
          command: [/guard/sh, /guard/pk-guard]
          # The image's own entry point, here that of Spring Boot's default image.
          args: [/cnb/process/web]
          # With Jib, add your jvmFlags to these:
          # args: [java, -cp, "@/app/jib-classpath-file", "@/app/jib-main-class-file"]
          env:
            # The percentage of the memory limit that a buildpack leaves for the companion.
            - name: BPL_JVM_HEAD_ROOM
              value: "10"
          volumeMounts:
            - name: guard
              mountPath: /guard
              readOnly: true
      volumes:
        - name: script
          configMap:
            name: pk-guard
        - name: guard
          emptyDir: {}
