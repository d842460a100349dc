import type { Said } from '#kit/base/i18n.ts';

export type CorrectionAction = 'corrected' | 'withdrawn' | 'restored';
export type CorrectionRefusal = 'NOTHING_CHANGED' | 'CORRECTED_MEANWHILE';

/** A record that can be corrected. `kind` is `module/noun`, and is stored: never rename one. */
export interface CorrectedRecord {
  readonly kind: string;
  readonly id: string;
  /** Names the record in lists of corrections. */
  readonly title: Said;
  /** The page that lists its corrections. Whoever may open it reads their reasons. Blank for an edit of a draft, which none lists. */
  readonly listedOn: string;
}

export interface Correction extends CorrectedRecord {
  readonly number: number;
  readonly action: CorrectionAction;
  /** What the changed fields held before, by field name. */
  readonly former: Readonly<Record<string, string>>;
  readonly reason: string;
  readonly formPath: string;
  readonly at: Date;
}

/** A correction form that was read without a fault. */
export interface CorrectionRequest<Values = unknown> {
  readonly record: CorrectedRecord;
  /** Null if the form no longer offers what was asked, because somebody else acted meanwhile. */
  readonly action: CorrectionAction | null;
  /** Null for a withdrawal or a restoration. */
  readonly values: Values | null;
  readonly former: Correction['former'];
  readonly reason: string;
  readonly formPath: string;
  /** The idempotency key, with the answers. */
  readonly key: string;
}

export type StoredContent = Readonly<Record<string, unknown>>;

/** JSON has no big integers: an amount is stored as `{ bigint: '1200' }`. */
export function storedContent(content: object): string {
  return JSON.stringify(content, (_, value) => (typeof value === 'bigint' ? { bigint: `${value}` } : value));
}

/** The row with the values of its latest correction. */
export function withContent<Row>(row: Row, content: StoredContent | null | undefined): Row {
  if (!content) return row;
  const values = Object.entries(content).map(([name, value]) => [
    name,
    typeof value === 'object' && value !== null && 'bigint' in value ? BigInt(`${value.bigint}`) : value,
  ]);
  return { ...row, ...Object.fromEntries(values) };
}
