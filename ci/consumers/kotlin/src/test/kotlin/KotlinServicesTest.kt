package consumer

import io.pacekeeper.api.Activation
import io.pacekeeper.api.HaNode
import io.pacekeeper.api.annotation.HaResource
import io.pacekeeper.api.annotation.Monitor
import io.pacekeeper.api.annotation.Start
import io.pacekeeper.api.annotation.StartAfter
import io.pacekeeper.api.annotation.Stop
import io.pacekeeper.runtime.annotation.AnnotatedResource
import java.time.Duration
import java.util.UUID
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.mockito.Mockito.mock
import org.springframework.boot.SpringApplication
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.EnableAsync
import org.springframework.stereotype.Service
import reactor.core.publisher.Mono

val calls = CopyOnWriteArrayList<String>()

@StartAfter("database")
@StartAfter("queue")
interface Managed<A> {
  @Start fun begin(given: A)

  @Stop
  fun end() {
    calls += "default stop"
  }

  @get:Monitor(interval = "1s")
  @get:Monitor(interval = "1h")
  val healthy: Boolean
}

@HaResource("mailer")
class Mailer : Managed<Activation?> {
  override fun begin(given: Activation?) {
    calls += "start"
  }

  override val healthy = false
}

@HaResource("mailer") class Delegating : Managed<Activation?> by Mailer()

@HaResource("single")
object Single {
  @Start
  internal fun begin() {
    calls += "start"
  }

  @Stop
  fun end(): Unit = runBlocking {
    delay(1)
    calls += "stop"
  }
}

@HaResource("r")
open class Startable {
  @Start fun begin() {}
}

open class Suspending : Startable() {
  @Stop open suspend fun end() = delay(1)
}

class Deferring : Startable() {
  @Stop fun end(): Deferred<Unit> = CompletableDeferred()
}

class Reactive : Startable() {
  @Stop fun end(): Mono<Void> = Mono.empty()
}

class WithCompanion : Startable() {
  @Stop fun end() {}

  companion object {
    @Monitor(interval = "1s") fun healthy() = false
  }
}

class BesideAService : Startable() {
  @Stop fun end() {}

  @HaResource("sweeper")
  companion object {
    @Start fun open() {}

    @Stop fun close() {}
  }
}

/** The compiler's plugin for Spring does not open this class, so its methods are final. */
@HaResource("worker")
abstract class Worker {
  private var state = "idle"

  @Start
  fun begin() {
    state = "working"
  }

  @Stop
  fun end() {
    calls += "stop while $state"
  }
}

@Service
class ProxiedWorker : Worker() {
  @Async fun report() {}
}

@Configuration
@EnableAsync
@EnableAutoConfiguration
class Application {
  @Bean fun worker() = ProxiedWorker()
}

class KotlinServicesTest {
  @BeforeEach fun forget() = calls.clear()

  @Test
  fun `annotations of an interface are read, also through delegation`() {
    for (service in listOf(Mailer(), Delegating())) {
      calls.clear()
      val resource = AnnotatedResource.of(service)
      val agent = resource.newAgent()
      agent.start(mock(Activation::class.java))
      assertThat(agent.monitor()).isFalse()
      agent.stop()

      assertThat(calls).containsExactly("start", "default stop")
      assertThat(resource.definition().monitors()).hasSize(2)
      assertThat(resource.definition().constraints().orders()).hasSize(2)
    }
  }

  @Test
  fun `an object with an internal function and runBlocking is a service`() {
    val agent = AnnotatedResource.of(Single).newAgent()
    agent.start(mock(Activation::class.java))
    agent.stop()

    assertThat(calls).containsExactly("start", "stop")
  }

  @Test
  fun `a function that can return before its work is done is refused`() {
    assertThatThrownBy { AnnotatedResource.of(Suspending()) }
      .hasMessageContaining("Suspending.end(Continuation) has @Stop but is a suspend function")
    assertThatThrownBy { AnnotatedResource.of(Deferring()) }
      .hasMessageContaining("Deferring.end() has @Stop but returns a Deferred")
    assertThatThrownBy { AnnotatedResource.of(Reactive()) }
      .hasMessageContaining("Reactive.end() has @Stop but returns a Mono")
  }

  @Test
  fun `an annotation in a companion object is refused`() {
    assertThatThrownBy { AnnotatedResource.of(WithCompanion()) }
      .hasMessageContaining("@Monitor in the companion object of consumer.WithCompanion")
  }

  @Test
  fun `a companion object may be a service of its own`() {
    assertThat(AnnotatedResource.of(BesideAService()).definition().monitors()).isEmpty()
    assertThat(AnnotatedResource.of(BesideAService.Companion).id()).isEqualTo("sweeper")
  }

  @Test
  fun `final functions run on the bean and not on its proxy`() {
    SpringApplication.run(
        Application::class.java,
        "--pacekeeper.servers=" + System.getProperty("zookeeper"),
        "--pacekeeper.cluster=kotlin-" + UUID.randomUUID(),
        "--pacekeeper.companion=off",
        "--pacekeeper.startup-delay=0s",
        "--logging.level.org.apache=warn",
      )
      .use { it.getBean(HaNode::class.java).awaitActive("worker", Duration.ofMinutes(1)) }

    assertThat(calls).containsExactly("stop while working")
  }
}
