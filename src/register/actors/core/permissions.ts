import type { PermissionTable } from '#kit/context/viewer.ts';

/** The territory's team edits its actors and the settings of its register, and saves views; anybody looks. */
export const registerPermissions = {
  'actor.edit': ['territory_lead', 'territory_editor'],
  'register.configure': ['territory_lead', 'territory_editor'],
  'territory.download': ['territory_lead'],
  'view.save': ['territory_lead', 'territory_editor'],
  'list_view.save': [
    'territory_lead',
    'territory_editor',
    'programme_office',
    'deciding_authority',
    'operator',
    'fund_manager',
    'auditor',
    'council_secretariat',
    'administrator',
  ],
} as const satisfies PermissionTable;

/** The territory's team says what it counts, and enters, corrects and withdraws figures; anybody reads them. */
export const figurePermissions = {
  'figure.enter': ['territory_lead', 'territory_editor'],
  'indicator.define': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory's team keeps its register: it imports lists, undoes them, and says which of rival values is shown. */
export const importPermissions = {
  'import.keep': ['territory_lead', 'territory_editor'],
  'value.choose': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory's team adds links between actors, each with its source, and withdraws those that are wrong. */
export const linkPermissions = {
  'link.keep': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory's team keeps the register alive: it answers the reference, looks again at old profiles, answers actors. */
export const livingPermissions = {
  'reference.decide': ['territory_lead', 'territory_editor'],
  'actor.confirm': ['territory_lead', 'territory_editor'],
  'correction.answer': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory's team says which legal unit an actor is; everybody reads what was decided, and why. */
export const matchPermissions = {
  'match.decide': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory's team says which profiles are one, and which are two. */
export const mergePermissions = {
  'actors.merge': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory’s team dates and publishes a version of its register; nobody else does. */
export const publicationPermissions = {
  'register.publish': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The territory’s team says what its own fields are called, under those of the vocabulary. */
export const taxonomyPermissions = {
  'taxonomy.keep': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;
