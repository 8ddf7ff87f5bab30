package dev.faultline.checker.isolation;

import dev.faultline.checker.CheckerFactory;
import dev.faultline.checker.Property;
import dev.faultline.json.JsonView;
import java.util.List;

/**
 * Makes the checker of the property {@code isolation}. Its parameters:
 *
 * <ul>
 *   <li>{@code level}: strict serializability unless given;
 *   <li>{@code init}: a value of registers that means the same as nil;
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
    return new IsolationChecker(params);
  }
}
