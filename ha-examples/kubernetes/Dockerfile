# Build it in a folder with your application in one jar.
FROM eclipse-temurin:25-jre
COPY application.jar /
# Without the option, Java prints a warning when the node sets the kernel's timer.
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-jar", "/application.jar"]
