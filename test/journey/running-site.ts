// An empty instance in its own process, with a mail server and a clock that the test moves.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startApp } from '../browser/start-app.ts';
import { sendTo } from '../harness/http-visitor.ts';
import { freePorts, until } from '../harness/local-servers.ts';
import { smtpServer } from '../harness/smtp-server.ts';
import { Visitor } from '../harness/visitor.ts';
import { windowOf } from './in-process.ts';
import { type PostedForm, recording } from './typed-facts.ts';
import { User } from './user.ts';

/** One session, driven by the texts of its pages or by the names of their fields. */
export interface Person {
  readonly user: User;
  readonly visitor: Visitor;
}

export interface RunningSite {
  readonly url: string;
  readonly setupLink: string;
  readonly forms: readonly PostedForm[];
  person(name: string): Person;
  /** Waits for a message to this address with a link below this path, which no earlier call answered. */
  mailedLink(email: string, path: string): Promise<string>;
  /** Resolves once the scheduler has run what is due at that moment. */
  moveTo(moment: Date): Promise<void>;
  stop(): Promise<void>;
}

export async function startSite(at: Date): Promise<RunningSite> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-site-'));
  const clock = join(folder, 'clock');
  writeFileSync(clock, '');
  const smtp = await smtpServer();
  const { port } = await freePorts('port');
  const app = await startApp({
    dataFolder: join(folder, 'data'),
    program: ['--import', new URL('./later-clock.mjs', import.meta.url).href, 'bin/totem.mjs'],
    args: ['--empty', '--port', String(port)],
    env: {
      CLOCK_START: at.toISOString(),
      CLOCK_FILE: clock,
      PUBLIC_URL: `http://localhost:${port}`,
      SMTP_URL: smtp.url,
      TOTEM_NETWORK_ALLOW: 'loopback',
    },
  });
  const setupLink = (): string => /\/installation\/\S+/.exec(app.output())?.[0] ?? '';
  await until('the set-up link', 60, () => setupLink() !== '');
  const forms: PostedForm[] = [];
  const used = new Set<string>();
  return {
    url: app.url,
    setupLink: setupLink(),
    forms,
    person: (name) => {
      const visitor = new Visitor(recording(sendTo(app.url), forms));
      return { visitor, user: new User(name, windowOf(visitor), []) };
    },
    mailedLink: async (email, path) => {
      const fresh = (): string | undefined =>
        smtp.texts
          .filter((_, rank) => smtp.delivered[rank] === email)
          .flatMap((text) => text.replaceAll('=\n', '').match(`${path}/[\\w-]{20,}`) ?? [])
          .findLast((one) => !used.has(one));
      await until(`a link to ${path} for ${email}`, 60, () => fresh() !== undefined);
      const link = fresh() ?? assert.fail();
      used.add(link);
      return link;
    },
    moveTo: (moment) => {
      writeFileSync(clock, moment.toISOString());
      return until('the clock', 120, () => app.output().includes(`Clock moved to ${moment.toISOString()}`));
    },
    stop: async () => {
      await app.stop();
      smtp.close();
      rmSync(folder, { recursive: true, force: true });
      const errors = app.log().match(/^.*"level":"error".*$/gm) ?? [];
      // A task that is running when the clock jumps seems to have hung.
      assert.deepEqual(
        errors.filter((line) => !line.includes('Still running')),
        [],
      );
    },
  };
}
