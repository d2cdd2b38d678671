package io.pacekeeper.agents.host;

import io.pacekeeper.agents.host.AgentMetadata.Action;
import io.pacekeeper.agents.host.AgentMetadata.Parameter;
import io.pacekeeper.api.internal.UserText;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the XML in which OCF resource agents and fence agents describe themselves. */
final class MetadataReader {
  private static final Pattern SINCE_OCF_1_1 = Pattern.compile("1\\.[1-9]|[2-9]");

  private MetadataReader() {}

  static AgentMetadata read(String name, String xml) throws IOException {
    Element root = parse(xml);
    List<Action> actions = new ArrayList<>();
    for (Element action : children(root, "actions", "action")) {
      actions.add(
          new Action(
              action.getAttribute("name"),
              action.getAttribute("timeout"),
              action.getAttribute("interval"),
              action.getAttribute("role"),
              flag(action, "automatic")));
    }
    // Before OCF 1.1, the action "reload" applied changes of all parameters not marked "unique".
    // Since 1.1, "reload-agent" applies parameters, and "reload" only rereads the service's own
    // configuration.
    List<String> names = actions.stream().map(Action::name).toList();
    boolean old =
        !SINCE_OCF_1_1.matcher(text(root, "version")).lookingAt()
            && !names.contains("reload-agent");
    String reload = old ? "reload" : "reload-agent";
    List<Parameter> parameters = new ArrayList<>();
    for (Element one : children(root, "parameters", "parameter")) {
      parameters.add(
          new Parameter(
              one.getAttribute("name"),
              UserText.line(text(one, "shortdesc")),
              children(one, "content").stream()
                  .map(content -> content.getAttribute("default"))
                  .findFirst()
                  .orElse(""),
              flag(one, "required"),
              old ? !flag(one, "unique") : flag(one, "reloadable"),
              flag(one, "deprecated") || !children(one, "deprecated").isEmpty(),
              one.getAttribute("obsoletes")));
    }
    String summary =
        root.hasAttribute("shortdesc") ? root.getAttribute("shortdesc") : text(root, "shortdesc");
    return new AgentMetadata(
        name,
        UserText.line(summary),
        text(root, "longdesc"),
        parameters,
        actions,
        names.contains(reload) ? reload : null);
  }

  private static Element parse(String xml) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setAttribute("jdk.xml.maxElementDepth", "32");
      DocumentBuilder builder = factory.newDocumentBuilder();
      // Most agents name a DTD. Nothing is ever fetched.
      builder.setEntityResolver((publicId, systemId) -> new InputSource(new StringReader("")));
      builder.setErrorHandler(new DefaultHandler());
      String text = xml.substring(Math.max(0, xml.indexOf('<')));
      return builder.parse(new InputSource(new StringReader(text))).getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("it is not XML: " + e.getMessage(), e);
    }
  }

  private static List<Element> children(Element parent, String list, String tag) {
    return children(parent, list).stream().flatMap(one -> children(one, tag).stream()).toList();
  }

  private static List<Element> children(Element parent, String tag) {
    List<Element> found = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Element element && element.getTagName().equals(tag)) {
        found.add(element);
      }
    }
    return found;
  }

  private static String text(Element parent, String tag) {
    return children(parent, tag).stream()
        .map(one -> one.getTextContent().strip())
        .findFirst()
        .orElse("");
  }

  private static boolean flag(Element element, String attribute) {
    return Set.of("1", "true").contains(element.getAttribute(attribute));
  }
}
