package consumer

import io.pacekeeper.api.ResourceAgent
import io.pacekeeper.api.annotation.HaResource
import io.pacekeeper.api.annotation.Monitor
import io.pacekeeper.api.annotation.Start
import io.pacekeeper.api.annotation.Stop
import io.pacekeeper.jobs.HaJob
import io.pacekeeper.jobs.Job
import io.pacekeeper.jobs.JobRun
import io.pacekeeper.jobs.status.JobStatus
import io.pacekeeper.testkit.junit.ResourceAgentContract
import io.pacekeeper.testkit.junit.TestCluster
import java.time.Duration
import java.util.concurrent.CompletionStage
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.cancel
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.delay
import kotlinx.coroutines.future.future
import kotlinx.coroutines.isActive
import kotlinx.coroutines.job
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** Stands for a client with suspend functions. */
class Mailbox {
  val polling = AtomicInteger()
  @Volatile var down = false

  suspend fun connect() {
    do delay(20) while (down)
  }

  suspend fun poll() {
    polling.incrementAndGet()
    try {
      while (true) {
        check(!down) { "the mailbox is down" }
        delay(10)
      }
    } finally {
      withContext(NonCancellable) { delay(50) }
      polling.decrementAndGet()
    }
  }
}

@HaResource("inbox")
class Inbox(private val mailbox: Mailbox) {
  @Volatile private var scope: CoroutineScope? = null

  @Start
  fun start(): CompletionStage<*> {
    val own = CoroutineScope(Dispatchers.IO) // A new one, because a cancelled scope runs nothing.
    scope = own
    return own.future {
      mailbox.connect()
      own.launch { mailbox.poll() }
    }
  }

  @Stop fun stop() = runBlocking { scope?.coroutineContext?.job?.cancelAndJoin() }

  @Monitor(interval = "10s") fun works() = scope?.isActive == true
}

class Export(private val mailbox: Mailbox) {
  @HaJob("export", fixedRate = "1h", timeout = "10min")
  fun export(run: JobRun): CompletionStage<*> {
    val scope = CoroutineScope(Dispatchers.IO)
    run.onCancel { scope.cancel() }
    return scope.future { mailbox.poll() }
  }
}

class SuspendingJob {
  @HaJob("export", fixedRate = "1h") suspend fun export() = delay(1)
}

class CoroutinesTest : ResourceAgentContract() {
  private val mailbox = Mailbox()

  override fun newAgent(): ResourceAgent = agentOf(Inbox(mailbox))

  override fun isActive() = mailbox.polling.get() > 0

  override fun startsInBackground() = true

  override fun breakService() {
    mailbox.down = true
  }

  @Test
  fun `the early stop ends a connect that retries`() {
    mailbox.down = true
    TestCluster.inMemory(2).use { cluster ->
      cluster.start { it.resource(Inbox(mailbox)) }
      cluster.await { cluster.node("node1").status().failures().isNotEmpty() }
      mailbox.down = false

      cluster.awaitActive("inbox")

      cluster.await { mailbox.polling.get() == 1 }
    }
  }

  @Test
  fun `a run that times out ends only after the clean-up of its coroutine`() {
    TestCluster.inMemory(1).use { cluster ->
      cluster.start { node -> Job.annotated(Export(mailbox)).forEach { node.resource(it) } }
      cluster.await { mailbox.polling.get() == 1 }

      cluster.advance(Duration.ofMinutes(11))

      // The clean-up takes real time, for which only await waits.
      fun result() = JobStatus.of(cluster.admin().checkpoints("export")[0].values()).get().last()?.result()
      cluster.await { result() != JobStatus.Result.RUNNING }
      assertThat(result()).isEqualTo(JobStatus.Result.FAILED)
      assertThat(mailbox.polling).hasValue(0)
    }
  }

  @Test
  fun `a suspend job is refused with the conversion`() {
    assertThatThrownBy { Job.annotated(SuspendingJob()) }
      .hasMessageContaining("is a suspend function")
      .hasMessageContaining("scope.future { }")
  }
}
