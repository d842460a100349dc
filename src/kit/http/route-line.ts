import { TrieRouter } from 'hono/router/trie-router';
import { may, type PermissionTable } from '../context/viewer.ts';
import type { Gate, Method, Route } from './route.ts';
import type { Screen } from './visit.ts';

export interface ActScreens {
  readonly show: Screen;
  readonly post: Screen;
  readonly upload: NonNullable<Route['upload']>;
}

/** One line of the site map. */
export function at(
  method: Method,
  path: string,
  gate: Gate,
  screen: Screen,
  options: Pick<
    Route,
    'upload' | 'steady' | 'open' | 'mailsStrangers' | 'unconfirmed' | 'job' | 'preview'
  > = {},
): Route {
  return { method, path, gate, screen, ...options };
}

/** The two lines of a form: where it is shown is where it is sent. */
export function form(
  path: string,
  gate: Gate,
  { show, post, upload }: ActScreens,
  options: Pick<Route, 'unconfirmed' | 'job'> = {},
): Route[] {
  return [at('GET', path, gate, show), at('POST', path, gate, post, { upload, ...options })];
}

export function everybody(): Gate {
  return { kind: 'public' };
}

/** Anybody with an account, whatever the mandate. */
export function signedIn(): Gate {
  return { kind: 'signed-in' };
}

/** The roles that a module's table lists for this verb; the act checks the organisation again. */
export function those<T extends PermissionTable>(table: T, verb: keyof T & string): Gate {
  return { kind: 'permission', name: verb, admits: (viewer) => may(viewer, table, verb) };
}

/** The same, where the page does not exist for anybody else: « introuvable » instead of « non autorisé ». */
export function hidden<T extends PermissionTable>(table: T, verb: keyof T & string): Gate {
  return {
    kind: 'permission',
    name: verb,
    admits: (viewer) => may(viewer, table, verb),
    others: 'NOT_FOUND',
  };
}

/** Finds the GET route that answers a path, with its parameters still encoded. */
export function routeFinder(routes: readonly Route[]): (path: string) => readonly [Route?, object?] {
  const router = new TrieRouter<Route>();
  for (const route of routes) if (route.method === 'GET') router.add('GET', route.path, route);
  return (path) => router.match('GET', path)[0][0] ?? [];
}
