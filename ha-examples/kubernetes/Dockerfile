# Build it in a folder with your application in one jar, and with pk-guard from the source tree of Pacekeeper.
FROM eclipse-temurin:25-jre
COPY --chmod=755 pk-guard /usr/local/bin/
COPY application.jar /
# Unlike sh, bash hands on variables such as spring.profiles.active.
ENTRYPOINT ["bash", "/usr/local/bin/pk-guard", "--", "java", "-jar", "/application.jar"]
