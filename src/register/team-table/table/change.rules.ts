export type { ChangedCell } from '#register/actors/fields/change.rules.ts';

export const tablePath = '/territoire/acteurs';
