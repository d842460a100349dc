// Only `people/links` makes or hashes the secret of a link: see docs/reference/extending.md#a-personal-link.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { kindOf } from './import-table.ts';
import { readSources } from './read-imports.ts';

const sources = readSources().filter(({ path }) => !path.startsWith('people/links/'));

/** The files that match are exactly those listed, so that an exception no longer needed leaves its list. */
function assertOnlyIn(pattern: RegExp, exceptions: Readonly<Record<string, string>>): void {
  assert.deepEqual(
    sources
      .filter(({ path, text }) => !['tables', 'data'].includes(kindOf(path)) && pattern.test(text))
      .map(({ path }) => path),
    Object.values(exceptions)
      .flatMap((paths) => paths.trim().split(/\s+/))
      .sort(),
    'see docs/reference/extending.md#a-personal-link',
  );
}

const sessions = `people/account/actions.ts people/oidc/actions.ts people/passkeys/passkeys.actions.ts
  people/sign-in/queries.ts people/sign-in/session.actions.ts people/sign-in/writes.ts`;
const apiTokens = 'people/tokens/actions.ts people/tokens/queries.ts';

test('only `newLink` makes the secret of a link', () => {
  assertOnlyIn(/\bnewSecret\b|\brandomBytes\((1[6-9]|[2-9]\d)\)/, {
    'its definition': 'kit/base/ids.ts',
    'a session, or a sign-in under way': `people/sign-in/writes.ts kit/http/unsent/kept-forms.ts
      people/oidc/oidc.page.tsx people/oidc/provider.gateway.ts`,
    'a job, and the browser that it belongs to': 'kit/jobs/job.ts',
    'a picture kept for a refused form': 'kit/forms/kept-pictures.ts',
    'a key for a program': 'people/tokens/actions.ts cli/control.ts',
    'a salt': 'champions/cohorts/writes.ts people/webhooks/endpoints.actions.ts',
    'the encryption key of a secret vote': 'council/votes/box.actions.ts',
    'a code read out in the hall': 'council/attendance/presence.actions.ts',
    'the content of a test file': 'cli/file-store-checks.ts',
  });
});

test('only `people/links` hashes the secret of a link', () => {
  assertOnlyIn(/\blinkHash\b|\b(sha256|createHash\([^)]*\)\s*\.update)\([^)\n]*(token|secret)/i, {
    'a session': sessions,
    'an API token': apiTokens,
    'the author of an unsaved form, which opens nothing': 'kit/http/unsent/typing.ts',
    'a sign-in under way': 'people/oidc/attempt.rules.ts people/passkeys/rules.ts',
    'a key for a program': 'cli/control.ts',
    'confidential figures': 'kit/base/secrecy.ts',
    'a webhook’s key': 'people/webhooks/delivery.actions.ts people/webhooks/endpoints.actions.ts',
    'a code read out in the hall': 'council/attendance/presence.actions.ts',
  });
});

test('other code names the column of a link’s hash only to copy or to join it', () => {
  assertOnlyIn(/\b(token|link)_hash\b/, {
    'a session': sessions,
    'an API token': apiTokens,
    'writes the `hash` of `newLink` in a statement of its own': `council/convocations/send.actions.ts
      register/directory/inbox/reopen.actions.ts site/settings/set-up.actions.ts`,
    'moves a confirmed link to the person’s row, and ends it with their address':
      'register/community/subscribers/actions.ts register/community/subscribers/writes.ts',
    'declares a kind whose column has another name': 'council/core/link-kind.rules.ts',
    'copies closed and used links into a restored backup': 'people/privacy/obligations.actions.ts',
    'finds the mail that carried a link': 'intake/sign-up/queries.ts outreach/mission-survey/queries.ts',
    'asks whether a link was sent or used':
      'council/sittings/unconvened.queries.ts people/mandates/holders.queries.ts',
  });
});
