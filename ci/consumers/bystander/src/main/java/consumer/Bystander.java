package consumer;

import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/** Writes what Spring Boot and Hibernate have chosen to the file that {@code --report} names. */
@SpringBootApplication
public class Bystander {
  public static void main(String[] args) throws IOException {
    try (ConfigurableApplicationContext context = SpringApplication.run(Bystander.class, args)) {
      Set<String> report = new TreeSet<>(mappers(context));
      ConditionEvaluationReport.get(context.getBeanFactory())
          .getConditionAndOutcomesBySource()
          .forEach((source, outcomes) -> report.add(source + " matches: " + outcomes.isFullMatch()));
      for (String bean : context.getBeanDefinitionNames()) {
        String factory = context.getBeanFactory().getBeanDefinition(bean).getFactoryBeanName();
        report.add("bean %s from %s".formatted(bean, factory));
      }
      Files.write(Path.of(context.getEnvironment().getRequiredProperty("report")), report);
    }
    System.out.println("the report is written");
  }

  private static List<String> mappers(ConfigurableApplicationContext context) {
    var hibernate =
        context
            .getBean(EntityManagerFactory.class)
            .unwrap(SessionFactoryImplementor.class)
            .getSessionFactoryOptions();
    var server = context.getBean(RequestMappingHandlerAdapter.class);
    List<String> mappers = new ArrayList<>();
    mappers.add("JSON columns: " + hibernate.getJsonFormatMapper().getClass());
    mappers.add("server: " + classes(server.getMessageConverters()));
    mappers.add("client: " + classes(new RestTemplate().getMessageConverters()));
    return mappers;
  }

  private static List<String> classes(List<?> objects) {
    return objects.stream().map(object -> object.getClass().getName()).toList();
  }
}
