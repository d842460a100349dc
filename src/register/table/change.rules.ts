export type { ChangedCell } from '../fields/change.rules.ts';

export const tablePath = '/territoire/acteurs';
