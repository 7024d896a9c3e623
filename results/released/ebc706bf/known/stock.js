import { model, range, system } from "muchado";

export default model({
  name: "stock",
  about: "sells one item",
  bounds: {},
  system: () =>
    system({ sold: range(0, 2), held: range(0, 1) }, ({ action, always }) => ({
      actions: {
        hold: action({}, (s) => s.sold + s.held === 0 && void s.held++),
        sell: action({}, (s) => s.sold === 0 && void s.sold++),
      },
      properties: { stocked: always((s) => s.sold + s.held <= 1 || "oversold") },
    })),
});
