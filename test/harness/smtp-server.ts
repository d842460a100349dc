import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';

export interface SmtpServer {
  /** With a login and a password. */
  readonly url: string;
  /** Replaces the usual answer to a command; the end of a message is `.`. `hangUp` closes the connection instead. */
  answer: (command: string) => string | null;
  /** The recipient of each message accepted. */
  readonly delivered: string[];
  /** Each of those messages as it was written, headers first. */
  readonly texts: string[];
  readonly commands: string[];
  close(): void;
}

/** In answer to the end of a message, it is kept and never acknowledged. */
export const hangUp = 'hang up';

const usualAnswers: Readonly<Record<string, string>> = {
  EHLO: '250-test\r\n250 AUTH PLAIN',
  AUTH: '235 welcome',
  DATA: '354 go on',
  QUIT: '221 bye',
};

/** A mail server on loopback whose refusals a test chooses. */
export async function smtpServer(): Promise<SmtpServer> {
  const sockets: Socket[] = [];
  const listener = createServer((socket) => {
    sockets.push(socket);
    converse(socket, server).catch(() => {});
  });
  await once(listener.listen(0, '127.0.0.1').unref(), 'listening');
  const address = listener.address();
  assert(address && typeof address === 'object');
  const server: SmtpServer = {
    url: `smtp://totem:hunter2@127.0.0.1:${address.port}`,
    answer: () => null,
    delivered: [],
    texts: [],
    commands: [],
    close() {
      listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return server;
}

async function converse(socket: Socket, server: SmtpServer): Promise<void> {
  let recipient = '';
  let inMessage = false;
  let lines: string[] = [];
  socket.on('error', () => {}).setNoDelay();
  socket.write('220 test\r\n');
  for await (const line of createInterface({ input: socket, crlfDelay: Infinity })) {
    if (inMessage && line !== '.') {
      lines.push(line);
      continue;
    }
    server.commands.push(line);
    const answer = server.answer(line) ?? usualAnswers[line.slice(0, 4)] ?? '250 ok';
    recipient = /^RCPT TO:<(.*?)>/.exec(line)?.[1] ?? recipient;
    if (inMessage && (answer.startsWith('250') || answer === hangUp)) {
      server.delivered.push(recipient);
      server.texts.push(lines.join('\n'));
    }
    if (answer === hangUp) return void socket.destroy();
    lines = [];
    inMessage = answer.startsWith('354');
    socket.write(`${answer}\r\n`);
    if (line === 'QUIT') socket.end();
  }
}
