package dev.faultline.checker.isolation;

import dev.faultline.checker.CheckerFactory;
import dev.faultline.checker.Property;
import dev.faultline.json.JsonView;
import java.util.List;
import java.util.Set;

/**
 * Makes the checker of the property {@code isolation}. Its parameters:
 *
 * <ul>
 *   <li>{@code level}: strict serializability unless given;
 *   <li>{@code unwritten}: {@code ignore} if the history may lack writes of values that were read;
 *   <li>{@code witness}: false if the verdict is enough;
 *   <li>{@code verify}: true to replay the order found for snapshot isolation or above.
 * </ul>
 */
public final class IsolationFactory implements CheckerFactory {
  @Override
  public List<Property> properties() {
    return List.of(IsolationChecker.PROPERTY);
  }

  @Override
  public IsolationChecker create(String property, JsonView params) {
    params.only(Set.of("level", "unwritten", "witness", "verify"));
    JsonView level = params.find("level");
    JsonView unwritten = params.find("unwritten");
    JsonView witness = params.find("witness");
    JsonView verify = params.find("verify");
    if (unwritten != null && !Set.of("ignore", "invalid").contains(unwritten.string())) {
      throw unwritten.error("'%s', want ignore or invalid".formatted(unwritten.string()));
    }
    return new IsolationChecker(
        level == null ? IsolationLevel.STRICT_SERIALIZABLE : IsolationLevel.of(level.string()),
        unwritten != null && unwritten.string().equals("ignore"),
        witness == null || witness.bool(),
        verify != null && verify.bool());
  }
}
