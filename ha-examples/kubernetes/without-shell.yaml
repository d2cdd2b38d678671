# A patch that runs an image without a shell under pk-guard. docs/kubernetes.md explains it.
# BusyBox can drop variables with dots or hyphens in their names: write SPRING_PROFILES_ACTIVE for spring.profiles.active.
spec:
  template:
    spec:
      initContainers:
        - name: pk-guard
          # Unlike the default variant, this one is linked statically.
          image: busybox:1.37-musl
          command: [cp, /bin/sh, /bin/sleep, /script/pk-guard, /guard]
          # For the Pod Security level "restricted".
          securityContext:
            # On OpenShift, delete runAsUser.
            runAsUser: 65534
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          # For a quota. The pod needs no more than before, unless its other containers together ask for less.
          # If a LimitRange has a higher minimum, take that.
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {cpu: 50m, memory: 64Mi}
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
            # Without the option, Java prints a warning when the node sets the kernel's timer.
            - name: JDK_JAVA_OPTIONS
              value: --enable-native-access=ALL-UNNAMED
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
