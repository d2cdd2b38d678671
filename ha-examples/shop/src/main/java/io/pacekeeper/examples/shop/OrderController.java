package io.pacekeeper.examples.shop;

import io.micrometer.core.instrument.MeterRegistry;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.ShardOwner;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/** Takes a request on any instance, and passes it on to the owner of its tenant. */
@RestController
class OrderController {
  private static final Logger LOG = LoggerFactory.getLogger(OrderController.class);
  private static final String ORDER = "/tenants/{tenant}/orders/{id}";
  private static final String FORWARDED = "Shop-Forwarded";
  private static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

  private final HaNode node;
  private final Tenants tenants;
  private final MeterRegistry meters;
  private final RestClient others;

  OrderController(HaNode node, Tenants tenants, MeterRegistry meters) {
    this.node = node;
    this.tenants = tenants;
    this.meters = meters;
    SimpleClientHttpRequestFactory http = new SimpleClientHttpRequestFactory();
    http.setConnectTimeout(Duration.ofSeconds(1));
    http.setReadTimeout(Duration.ofSeconds(5));
    this.others =
        RestClient.builder().requestFactory(http).defaultHeader(FORWARDED, "true").build();
  }

  @GetMapping("/tenants/{tenant}/owner")
  ResponseEntity<?> owner(@PathVariable String tenant) {
    return answer(node.ownerOf(Tenants.ID, tenant));
  }

  @PutMapping(ORDER)
  ResponseEntity<?> place(
      @PathVariable String tenant,
      @PathVariable String id,
      @RequestParam String item,
      @RequestHeader(name = FORWARDED, defaultValue = "false") boolean forwarded)
      throws SQLException, InterruptedException {
    if (!Stream.of(tenant, id, item).allMatch(NAME.asMatchPredicate())) {
      return problem(
          HttpStatus.BAD_REQUEST,
          "tenant, id and item must have 1 to 64 letters, digits, dashes and underscores");
    }
    ShardOwner owner = node.ownerOf(Tenants.ID, tenant).orElse(null);
    Optional<Order> order = Optional.empty();
    if (owner != null && owner.local()) {
      meters.counter("shop.requests", "route", "local").increment();
      order = tenants.place(owner.shard(), tenant, id, item);
    } else if (owner != null && !forwarded) {
      // Only once: during a move, two instances can take each other for the owner.
      meters.counter("shop.requests", "route", "forwarded").increment();
      order = forward(owner, tenant, id, item);
    }
    if (order.isPresent() && !order.get().item().equals(item)) {
      return problem(HttpStatus.CONFLICT, "this order is for another item: choose another id");
    }
    return answer(order);
  }

  private Optional<Order> forward(ShardOwner owner, String tenant, String id, String item) {
    String address = Objects.requireNonNull(owner.address(), "set pacekeeper.attributes.address");
    return Optional.ofNullable(
        others
            .put()
            .uri(address + ORDER + "?item={item}", tenant, id, item)
            .retrieve()
            .body(Order.class));
  }

  /** The owner's refusal is the answer. */
  @ExceptionHandler
  ResponseEntity<?> refused(RestClientResponseException e) {
    return ResponseEntity.status(e.getStatusCode())
        .contentType(MediaType.APPLICATION_JSON)
        .body(e.getResponseBodyAsByteArray());
  }

  @ExceptionHandler({SQLException.class, DataAccessException.class, RestClientException.class})
  ResponseEntity<?> uncertain(Exception e) {
    LOG.warn("an order is not confirmed: {}", e.toString());
    return answer(Optional.empty());
  }

  private static ResponseEntity<?> answer(Optional<?> result) {
    return result.isPresent()
        ? ResponseEntity.ok(result.get())
        : problem(
            HttpStatus.SERVICE_UNAVAILABLE, "the tenant is not available: repeat the request");
  }

  private static ResponseEntity<?> problem(HttpStatus status, String text) {
    return ResponseEntity.status(status).body(Map.of("problem", text));
  }
}
