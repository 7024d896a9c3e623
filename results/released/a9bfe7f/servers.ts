import { defineNode, type Env, javascript, nodeModel } from "muchado/nodes";
import { type Message, Server } from "./server.ts";

const send = (env: Env, messages: Message[]) => messages.forEach((message) => env.send(message.to, message));

export const node = defineNode({
  start: (env) => new Server(env.id, env.peers),
  receive: (server, message: Message, from, env) => send(env, server.receive(message, from)),
  timers: { timeout: (server, env) => send(env, server.timeout()) },
  observe: (server) => ({ leads: server.votes.size >= 2 }),
});

export default nodeModel({
  name: "election",
  about: "servers that vote for one of them",
  host: javascript(import.meta.url),
  timers: { timeout: 2 },
});
