package io.pacekeeper.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.Comparison;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.engine.Controller;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which module may know what. */
@Tag("slow")
class ArchitectureTest {
  private static final String API = "io.pacekeeper.api..";
  private static final String JDBC = "io.pacekeeper.jdbc..";
  private static final String JOBS = "io.pacekeeper.jobs..";
  private static final String POLICY = "io.pacekeeper.core.policy..";
  private static final String CORE = "io.pacekeeper.core..";
  private static final String CONTROLLER = "io.pacekeeper.core.controller";
  private static final String PACEMAKER = "io.pacekeeper.pacemaker..";
  private static final String AGENTS = "io.pacekeeper.agents..";
  private static final String WEB = "io.pacekeeper.web..";
  private static final String MICROMETER = "io.pacekeeper.micrometer..";
  private static final String SPRING = "io.pacekeeper.spring..";
  private static final String RUNTIME = "io.pacekeeper.runtime..";
  private static final String STORE = "io.pacekeeper.store..";
  private static final String ZOOKEEPER = "io.pacekeeper.zookeeper..";
  private static final String POSTGRESQL = "io.pacekeeper.postgresql..";
  private static final String TESTKIT = "io.pacekeeper.testkit..";
  private static final String CLI = "io.pacekeeper.cli..";
  private static final String EXAMPLES = "io.pacekeeper.examples..";
  private static final String LAB = "io.pacekeeper.lab..";

  /** Methods by which time, chance or the machine would come in unasked, by class. */
  private static final Map<String, Set<String>> AMBIENT =
      Map.of(
          "java.lang.System", Set.of("nanoTime", "currentTimeMillis", "getenv", "getProperty"),
          "java.lang.Math", Set.of("random"),
          "java.lang.StrictMath", Set.of("random"),
          "java.util.UUID", Set.of("randomUUID"),
          "java.util.Collection", Set.of("parallelStream"));

  private static final JavaClasses CLASSES = ProductClasses.ALL;

  @Test
  void everyModuleIsLookedAt() {
    for (String module :
        Set.of(
            API,
            JDBC,
            JOBS,
            CORE,
            PACEMAKER,
            WEB,
            AGENTS,
            MICROMETER,
            SPRING,
            RUNTIME,
            STORE,
            ZOOKEEPER,
            POSTGRESQL,
            TESTKIT,
            CLI,
            EXAMPLES)) {
      assertThat(CLASSES)
          .as("classes of %s", module)
          .anyMatch(JavaClass.Predicates.resideInAPackage(module));
    }
  }

  @Test
  void theApiKnowsTheJdkAndJSpecifyAlone() {
    classes()
        .that()
        .resideInAPackage(API)
        .should()
        .onlyDependOnClassesThat(in(API, "java..", "org.jspecify.."))
        .check(CLASSES);
  }

  @Test
  void theJdbcModuleKnowsTheApiAndTheJdkAlone() {
    classes()
        .that()
        .resideInAPackage(JDBC)
        .should()
        .onlyDependOnClassesThat(in(JDBC, API, "java..", "org.jspecify.."))
        .because("which database it is, and which driver, is for the application")
        .check(CLASSES);
  }

  @Test
  void thePolicyEngineNeedsOnlyAFewTypesOfTheApi() {
    classes()
        .that()
        .resideInAPackage(POLICY)
        .should()
        .onlyDependOnClassesThat(
            in(POLICY, "java..", "org.jspecify..")
                .or(
                    JavaClass.Predicates.belongToAnyOf(
                        Score.class, Explanation.class, Comparison.class, ToolApi.class)))
        .because("it is useful alone, as a scheduler for Pacemaker's clusters")
        .check(CLASSES);
  }

  @Test
  void theCoreAsksNobodyForTimeOrChance() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE, "io.pacekeeper.jobs.engine")
        .should()
        .accessTargetWhere(describe("it brings in time, chance or the machine", this::isAmbient))
        .because("whoever calls the core says what time it is")
        .check(CLASSES);
  }

  @Test
  void theCoreHasNoThreadNoNetworkAndNoFile() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE, "io.pacekeeper.jobs.engine")
        .should()
        .dependOnClassesThat(threadsOrTalks())
        .because("the core is values in, values out")
        .check(CLASSES);
  }

  @Test
  void noNodeOfAUserHasAControllerThatThrowsAtAnIllegalTransition() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE, RUNTIME, TESTKIT, STORE, ZOOKEEPER, POSTGRESQL, SPRING, CLI)
        .should()
        .callConstructor(Controller.class, ControllerOptions.class)
        .because("outside of the simulator, an illegal transition is only logged")
        .check(CLASSES);
  }

  @Test
  void theCoreKnowsNoLibraryButGuava() {
    noClasses()
        .that()
        .resideInAPackage(CORE)
        .should()
        .dependOnClassesThat(
            in("org.apache..", "org.slf4j..", "tools.jackson..", "io.netty..", "picocli.."))
        .check(CLASSES);
  }

  @Test
  void curatorIsKnownOnlyToTheZooKeeperLayerAndToExamples() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ZOOKEEPER, EXAMPLES)
        .should()
        .dependOnClassesThat(in("org.apache.curator.."))
        .check(CLASSES);
  }

  @Test
  void zooKeeperIsKnownToItsLayerAndToProgramsThatStartAServer() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ZOOKEEPER, CLI, EXAMPLES)
        .should()
        .dependOnClassesThat(in("org.apache.zookeeper.."))
        .check(CLASSES);
  }

  /** Only the commands that start, check or protect a ZooKeeper may know it. */
  @Test
  void pkWorksWithAnyStore() {
    noClasses()
        .that()
        .resideInAPackage(CLI)
        .and()
        .resideOutsideOfPackages("..cli.demo", "..cli.access")
        .and()
        .haveNameNotMatching(".*[.$]ZooKeeper[^.]*")
        .should()
        .dependOnClassesThat(in(ZOOKEEPER, "org.apache.zookeeper.."))
        .check(CLASSES);
  }

  @Test
  void micrometerIsKnownToItsModuleToSpringsModuleToPkAndToExamplesAlone() {
    noClasses()
        .that()
        .resideOutsideOfPackages(MICROMETER, SPRING, CLI, EXAMPLES)
        .should()
        .dependOnClassesThat(in("io.micrometer.."))
        .check(CLASSES);
  }

  @Test
  void springIsKnownToItsModuleAlone() {
    noClasses()
        .that()
        .resideOutsideOfPackage(SPRING)
        .should()
        .dependOnClassesThat(in("org.springframework.."))
        .check(CLASSES);
  }

  @Test
  void jacksonIsKnownToTheStoresAndTheProgramsAlone() {
    noClasses()
        .that()
        .resideOutsideOfPackages(STORE, CLI, EXAMPLES)
        .should()
        .dependOnClassesThat(in("tools.jackson.."))
        .check(CLASSES);
  }

  @Test
  void onlyTheExamplesUseAnObjectMapper() {
    noClasses()
        .that()
        .resideOutsideOfPackages(EXAMPLES)
        .should()
        .dependOnClassesThat(in("tools.jackson.databind..", "com.fasterxml.."))
        .because("frameworks change their behaviour when they find a mapper on the class path")
        .check(CLASSES);
  }

  @Test
  void noLibraryShowsThroughAPublicSignature() {
    classes()
        .that()
        .resideInAnyPackage(
            API, JDBC, JOBS, CORE, PACEMAKER, WEB, AGENTS, MICROMETER, SPRING, RUNTIME, TESTKIT)
        .or()
        .resideInAnyPackage(
            "io.pacekeeper.zookeeper",
            "io.pacekeeper.zookeeper.embedded",
            "io.pacekeeper.postgresql")
        .should(
            new KeepForeignTypesOutOfSignatures(
                "com.cronutils..", "com.google.common..", "org.apache..", "tools.jackson.."))
        .because("an application would be tied to our version of that library")
        .check(CLASSES);
  }

  @Test
  void modulesDependOnlyOnLowerLayers() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("api")
        .definedBy(in(API))
        .layer("jdbc")
        .definedBy(in(JDBC))
        .layer("jobs")
        .definedBy(in(JOBS))
        .layer("policy")
        .definedBy(in(POLICY))
        .layer("core")
        .definedBy(in(CORE).and(not(in(POLICY))))
        .layer("pacemaker")
        .definedBy(in(PACEMAKER))
        .layer("agents")
        .definedBy(in(AGENTS))
        .layer("web")
        .definedBy(in(WEB))
        .layer("micrometer")
        .definedBy(in(MICROMETER))
        .layer("spring")
        .definedBy(in(SPRING))
        .layer("runtime")
        .definedBy(in(RUNTIME))
        .layer("store")
        .definedBy(in(STORE))
        .layer("zookeeper")
        .definedBy(in(ZOOKEEPER))
        .layer("postgresql")
        .definedBy(in(POSTGRESQL))
        .layer("testkit")
        .definedBy(in(TESTKIT))
        .layer("programs")
        .definedBy(in(CLI, EXAMPLES, LAB))
        .whereLayer("api")
        .mayNotAccessAnyLayer()
        .whereLayer("jdbc")
        .mayOnlyAccessLayers("api")
        .whereLayer("jobs")
        .mayOnlyAccessLayers("api")
        .whereLayer("policy")
        .mayOnlyAccessLayers("api")
        .whereLayer("core")
        .mayOnlyAccessLayers("api", "policy")
        .whereLayer("pacemaker")
        .mayOnlyAccessLayers("api", "policy")
        .whereLayer("agents")
        .mayOnlyAccessLayers("api", "core", "runtime")
        .whereLayer("web")
        .mayOnlyAccessLayers("api", "jobs", "policy", "core", "runtime", "store")
        .whereLayer("micrometer")
        .mayOnlyAccessLayers("api", "jobs")
        .whereLayer("spring")
        .mayOnlyAccessLayers(
            "api", "jobs", "micrometer", "runtime", "store", "zookeeper", "postgresql", "web")
        .whereLayer("runtime")
        .mayOnlyAccessLayers("api", "policy", "core")
        .whereLayer("store")
        .mayOnlyAccessLayers("api", "policy", "core", "runtime")
        .whereLayer("zookeeper")
        .mayOnlyAccessLayers("api", "policy", "core", "runtime", "store")
        .whereLayer("postgresql")
        .mayOnlyAccessLayers("api", "policy", "core", "runtime", "store")
        .whereLayer("testkit")
        .mayOnlyAccessLayers("api", "jobs", "policy", "core", "runtime")
        .whereLayer("programs")
        .mayNotBeAccessedByAnyLayer()
        .check(CLASSES);
  }

  @Test
  void thePartsOfTheControllerDependOnEachOtherInOneDirection() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("inputs and effects")
        .definedBy(in(CONTROLLER))
        .layer("state")
        .definedBy(in(CONTROLLER + ".state.."))
        .layer("resources")
        .definedBy(in(CONTROLLER + ".resources.."))
        .layer("membership")
        .definedBy(in(CONTROLLER + ".membership.."))
        .layer("dc")
        .definedBy(in(CONTROLLER + ".dc..", CONTROLLER + ".roster..", CONTROLLER + ".history.."))
        .layer("engine")
        .definedBy(in(CONTROLLER + ".engine.."))
        .whereLayer("inputs and effects")
        .mayNotAccessAnyLayer()
        .whereLayer("state")
        .mayOnlyAccessLayers("inputs and effects")
        .whereLayer("resources")
        .mayOnlyAccessLayers("inputs and effects", "state")
        .whereLayer("membership")
        .mayOnlyAccessLayers("inputs and effects", "state", "resources")
        .whereLayer("dc")
        .mayOnlyAccessLayers("inputs and effects", "state")
        .whereLayer("engine")
        .mayNotBeAccessedByAnyLayer()
        .because("the DC's duties write documents, and never call what runs on the DC's own node")
        .check(CLASSES);
  }

  @Test
  void theStateOfAResourceChangesOnlyThroughItsTransitions() {
    JavaClass resource = CLASSES.get(CONTROLLER + ".resources.LocalResource");
    Set<JavaClass> owners = new HashSet<>(Set.of(resource));
    resource.getFields().stream()
        .map(JavaField::getRawType)
        .filter(part -> part.getPackage().equals(resource.getPackage()))
        .forEach(owners::add);
    fields()
        .that()
        .areDeclaredInClassesThat(
            describe(
                "are LocalResource or its parts",
                type -> owners.contains(type.getEnclosingClass().orElse(type))))
        .and()
        .areNotFinal()
        .should()
        .bePrivate()
        .because("this state decides whether a service counts as active")
        .check(CLASSES);
  }

  /**
   * The test kit's invariants walk them on their own, so that they can find a fault of the graph.
   */
  @Test
  void onlyTheGraphReadsOrdersAndColocationsInTheCore() {
    String constraints = ResourceConstraints.class.getName();
    noClasses()
        .that()
        .resideInAPackage(CORE)
        .and()
        .resideOutsideOfPackage("..core.constraint")
        .and()
        // These only copy the lists, with a constraint more or less.
        .doNotBelongToAnyOf(AddedConstraint.class, DefinitionChanges.class)
        .should()
        .accessTargetWhere(
            describe(
                "it lists orders or colocations",
                access ->
                    isMethod(access, constraints, "orders")
                        || isMethod(access, constraints, "colocations")))
        .because(
            "the decision, the explanation and the status agree only if all ask ConstraintGraph")
        .check(CLASSES);
  }

  @Test
  void packagesDependOnEachOtherInOneDirection() {
    slices()
        .matching("io.pacekeeper.(**)")
        .should()
        .beFreeOfCycles()
        // The API's own code uses its internal types, which in turn name those of the API.
        .ignoreDependency(in("io.pacekeeper.api.internal"), in(API))
        .check(CLASSES);
  }

  /** Or no application with a {@code module-info.java} could use both modules. */
  @Test
  void noPackageIsInTwoModules() {
    Map<String, Set<String>> modules =
        CLASSES.stream()
            .collect(
                groupingBy(
                    JavaClass::getPackageName,
                    TreeMap::new,
                    mapping(ArchitectureTest::moduleOf, toSet())));
    modules.values().removeIf(places -> places.size() == 1);
    assertThat(modules).isEmpty();
  }

  @Test
  void noClassHidesBehindAnEmptyWord() {
    noClasses()
        .should()
        .haveNameMatching(".*(Impl|Utils?|Helper|Manager)")
        .because("a name says what a thing is")
        .check(CLASSES);
  }

  @Test
  void onlyProgramsEndTheJvm() {
    noClasses()
        .that()
        .resideOutsideOfPackages(CLI, EXAMPLES, LAB)
        .and()
        // It takes the place of the main method of a Spring application without a web server.
        .doNotHaveFullyQualifiedName("io.pacekeeper.spring.WorkerLife")
        .should()
        .accessTargetWhere(
            describe("it is System.exit", access -> isMethod(access, "java.lang.System", "exit")))
        .check(CLASSES);
  }

  /** Returns the jar or folder that a class is from. */
  private static String moduleOf(JavaClass type) {
    String file = type.getSource().orElseThrow().getUri().toString();
    return file.substring(0, file.lastIndexOf(type.getPackageName().replace('.', '/')));
  }

  /** Matches each package once. ArchUnit would match its patterns anew for every dependency. */
  private static DescribedPredicate<JavaClass> in(String... packages) {
    DescribedPredicate<JavaClass> inside = JavaClass.Predicates.resideInAnyPackage(packages);
    Map<String, Boolean> known = new HashMap<>();
    return describe(
        inside.getDescription(),
        type -> known.computeIfAbsent(type.getPackageName(), _ -> inside.test(type)));
  }

  private boolean isAmbient(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    String name = access.getName();
    boolean clock = owner.startsWith("java.time.") && (name.equals("now") || name.equals("system"));
    boolean unseeded =
        Set.of("java.util.Random", "java.util.SplittableRandom").contains(owner)
            && access.getTarget().getFullName().endsWith("<init>()");
    return clock || unseeded || AMBIENT.getOrDefault(owner, Set.of()).contains(name);
  }

  private static boolean isMethod(JavaAccess<?> access, String owner, String name) {
    return access.getTargetOwner().getName().equals(owner) && access.getName().equals(name);
  }

  private static DescribedPredicate<JavaClass> threadsOrTalks() {
    DescribedPredicate<JavaClass> packages =
        in(
            "java.io..",
            "java.net..",
            "java.nio.file..",
            "java.nio.channels..",
            "java.util.concurrent..",
            "java.util.logging..");
    Set<String> harmless = Set.of("java.io.Serializable", "java.util.concurrent.TimeUnit");
    Set<String> named =
        Set.of(
            "java.lang.Thread",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.ProcessHandle",
            "java.lang.Runtime",
            "java.lang.ThreadLocal",
            "java.time.Clock",
            "java.util.Timer",
            "java.security.SecureRandom");
    return describe(
        "are threads, input or output",
        type ->
            named.contains(type.getName())
                || (packages.test(type) && !harmless.contains(type.getName())));
  }
}
