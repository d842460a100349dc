// Who may import whom, as data: see docs/ARCHITECTURE.md.

/** Floors from the ground up; modules on one floor do not know each other. */
export const floors: readonly (readonly string[])[] = [
  ['kit'],
  ['journal'],
  ['people'],
  ['sirene'],
  ['evidence'],
  ['register', 'council'],
  ['champions', 'events', 'intake', 'jury'],
  ['label', 'funding'],
  ['outreach'],
  ['reports'],
  ['proof'],
  ['network'],
  ['site', 'opendata', 'company'],
  ['results'],
];

/** The files of a module that other modules may import. */
export const entryPoints =
  /^(\w+\/(public\.ts|writes\.ts|parts\.tsx)|journal\/(action|record|record-together|once)\.ts|people\/documents\/actions\.ts|kit\/.*)$/;

/** A file is named `subject.kind.ts` or `kind.ts`. In its module, it may import its own kind and these. */
export const kinds: Readonly<Record<string, readonly string[]>> = {
  rules: [],
  permissions: [],
  tables: ['rules'],
  messages: ['rules'],
  island: ['rules'],
  gateway: ['rules'],
  queries: ['rules', 'tables'],
  writes: ['rules', 'tables'],
  actions: ['rules', 'tables', 'permissions', 'messages', 'writes', 'queries'],
  component: ['rules', 'queries', 'messages', 'permissions'],
  page: ['rules', 'actions', 'queries', 'component', 'messages', 'permissions', 'tables'],
  data: ['rules', 'messages', 'queries', 'writes', 'actions', 'component', 'page'],
  'public-pages': ['rules', 'messages', 'queries', 'component'],
  routes: ['page', 'permissions', 'rules'],
  tasks: ['rules', 'queries', 'actions', 'gateway'],
  command: ['rules', 'queries', 'messages'],
  example: ['rules', 'tables', 'actions', 'queries', 'writes', 'messages'],
  public: ['rules', 'queries', 'permissions', 'tables', 'command'],
  parts: ['component', 'rules'],
};

export function kindOf(path: string): string {
  if (/^journal\/(action|record|record-together|once)\.ts$/.test(path)) return 'writes';
  return path.split(/[/.]/).at(-2) ?? '';
}
