// Checks that a property test knows every writer of its subject, so that a new route fails until it has a move or a reason.
import assert from 'node:assert/strict';
import { resources } from '#app/api/v1/resources.ts';
import { routes } from '#app/routes.ts';

/** As `POST /acteurs/:slug/archiver` for a form, and `PATCH /api/v1/contacts/:id` for the API. */
function writingRoutes(): string[] {
  const forms = routes.filter(({ method }) => method === 'POST').map(({ path }) => `POST ${path}`);
  const operations = resources
    .filter(({ writes }) => writes)
    .flatMap(({ name }) => [
      `POST /api/v1/${name}`,
      `PATCH /api/v1/${name}/:id`,
      `DELETE /api/v1/${name}/:id`,
    ]);
  return [...forms, ...operations];
}

/**
 * Each writing route that matches `pattern` must be among the `routes` of a move, or be a key of `reasons`, whose value says why
 * it needs no move. A move may also name routes that the pattern does not match, provided that they exist. `others` are
 * further writers to cover in the same way, such as a route's actions.
 */
export function assertWritersCovered(
  pattern: RegExp,
  moves: Readonly<Record<string, { readonly routes: readonly string[] }>>,
  reasons: Readonly<Record<string, string>>,
  others: readonly string[] = [],
): void {
  const all = [...writingRoutes(), ...others];
  const matching = all.filter((route) => pattern.test(route) || others.includes(route));
  const played = new Set(Object.values(moves).flatMap((move) => move.routes));
  assert.ok(matching.length > 0, `no writing route matches ${pattern}`);
  assert.deepEqual(
    {
      withoutMoveOrReason: matching.filter((route) => !played.has(route) && !reasons[route]),
      unknownRoutes: [...played].filter((route) => !all.includes(route)),
      needlessReasons: Object.keys(reasons).filter((route) => played.has(route) || !matching.includes(route)),
    },
    { withoutMoveOrReason: [], unknownRoutes: [], needlessReasons: [] },
  );
}
