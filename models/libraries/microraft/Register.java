import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.function.Consumer;

/** The state machine. Each operation returns the value that the register held before it. */
class Register implements StateMachine {
  record Swap(int client, String value) {}

  private String held = "";

  public Object runOperation(long index, Object operation) {
    String before = held;
    if (operation instanceof Swap swap) held = swap.value();
    return before;
  }

  public Object getNewTermOperation() { return "no-op"; }

  public void takeSnapshot(long index, Consumer<Object> chunks) { chunks.accept(held); }

  public void installSnapshot(long index, List<Object> chunks) { held = (String) chunks.get(0); }
}
