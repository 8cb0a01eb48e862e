import { on, reply } from "netsplit";
let next: number = 100;
on("generate", (message) => reply(message, { id: next++ }));
