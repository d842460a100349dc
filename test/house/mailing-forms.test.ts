// A form that sends mail says so: see docs/reference/forms.md.
import assert from 'node:assert/strict';
import { posix } from 'node:path';
import { test } from 'node:test';
import { kindOf } from './import-table.ts';
import { readSources } from './read-imports.ts';

const exceptions = {
  'it is no form': 'events/api/events.page.ts events/api/registrations.page.ts people/oidc/oidc.page.tsx',
  'sending is its subject, and it gives its own count': `people/outbox/mailing.page.tsx people/sign-in/session.page.tsx
    register/for-companies/access/invitation.page.tsx`,
  'a shared form says it': `council/member-import/import.page.tsx council/member-import/renewal.page.tsx
    council/members/substitute.page.ts funding/awards/steps.page.tsx funding/decisions/ranking.page.tsx
    funding/selections/award-acts.page.ts funding/selections/payment-acts.page.ts label/call/calls/late-filing.page.ts
    outreach/review/jury.page.ts funding/applicants/contact.page.tsx outreach/applications/contact.page.ts
    register/for-companies/access/merge.page.ts`,
  'it exists only in a demo, whose mail never leaves': 'app/example-story/play.page.ts',
  'it shares code that mails, and has nothing to send': `events/attendance/check-in.page.tsx
    funding/de-minimis/difference.page.ts`,
};

/** By `file name`, what uses each top-level declaration or import. */
function usersByName(sources: ReturnType<typeof readSources>): Map<string, string[]> {
  const users = new Map<string, string[]>();
  const add = (used: string, user: string): void => {
    if (!users.has(used)) users.set(used, []);
    users.get(used)?.push(user);
  };
  for (const { path, text } of sources) {
    for (const [, names = '', from = ''] of text.matchAll(
      /^(?:import|export) \{([^}]*)\} from '([#.][^']*)'/gm,
    )) {
      const file = from.startsWith('#') ? from.slice(1) : posix.join(posix.dirname(path), from);
      for (const words of names.split(',').map((one) => one.trim().split(' ')))
        add(`${file} ${words[0]}`, `${path} ${words.at(-1)}`);
    }
    const code = text.replace(/\/\*\*.*?\*\/|\/\/ [^\n]*|\.\.\./gs, ' ');
    for (const part of code
      .split(/^(?:export )?(?:async )?(?:function\*?|const|class|interface|type) /m)
      .slice(1)) {
      const name = /^\w*/.exec(part)?.[0];
      for (const word of new Set(part.match(/(?<![\w.'])\w+\b(?!:)/g)))
        add(`${path} ${word}`, `${path} ${name}`);
    }
  }
  return users;
}

test('a page that calls an action which sends mail declares whom it mails', () => {
  const sources = readSources();
  const users = usersByName(sources);
  const reached = new Set(['people/writes.ts addMessages']);
  const pages = new Set<string>();
  for (const name of reached) {
    const [file = ''] = name.split(' ');
    if (kindOf(file) === 'page') pages.add(file);
    else for (const user of users.get(name) ?? []) reached.add(user);
  }
  const silent = sources.filter(
    ({ path, text }) => pages.has(path) && !/\b(mails|countMailed)[:=]/.test(text),
  );
  assert.deepEqual(
    silent.map(({ path }) => path).sort(),
    Object.values(exceptions)
      .flatMap((paths) => paths.trim().split(/\s+/))
      .sort(),
  );
});
