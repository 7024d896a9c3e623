// Written by `muchado prove --infer`. Prove this file in place of the model, or move the conjuncts into it.
import { type Cells, type Invariant, withConjuncts } from "muchado";
import model from "../weak.js";

type State = {
  holder: number | null;
  issued: number;
  held: Cells<number>;
  writer: number | null;
  seen: number;
};

export default withConjuncts(model, (): Invariant<State> => ({
  issuedSeen: (s) =>
    s.issued >= s.seen && (s.writer !== null || s.seen === 0) && (s.writer === null || s.seen !== 0),
  issuedHeld: (s) =>
    s.held.values().every((held, c) =>
      s.issued >= held && (s.writer === null || c === s.writer || held !== s.seen)
    ),
  held: (s) =>
    s.held.values().every((held, c) =>
      s.held.values().every((other, i) => c === i || held === 0 || held !== other)
    ),
}));
