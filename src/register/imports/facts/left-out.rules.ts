// The rows and cells of a file of facts that are not imported, and why.
import { CompactList } from '#kit/files/compact-list.ts';
import type { FactFaultCode } from '#register/actors/company-facts/read-fact.rules.ts';
import { isNotLocal } from '#register/actors/model/import-row.rules.ts';
import type { RowFault, TableFaultCode } from '../facts-table.rules.ts';

export type RowFaultCode =
  | FactFaultCode
  | TableFaultCode
  | 'COMPANY_MISSING'
  | 'COMPANY_UNKNOWN'
  | 'COMPANY_NOT_CREATED'
  | 'NOT_A_NAME'
  | 'COMPANY_AMBIGUOUS'
  | 'SIREN_DIFFERS'
  | 'TYPE_UNKNOWN'
  | 'SOURCE_UNREAD';

export type FactFileFault = RowFault<RowFaultCode>;

/** What a file's rows do not bring, in the order of the file. */
export class LeftOut {
  readonly errors = new CompactList<FactFileFault>();
  readonly notCompleted = new CompactList<FactFileFault>();
  readonly notLocal = new CompactList<FactFileFault>();
  /** How many of the errors are rows whose name is not a name. */
  withoutName = 0;
  /** The lines that give neither a fact nor a fault. Known only while the file is read. */
  readonly linesWithoutValue = new Set<number>();

  add(fault: FactFileFault): void {
    if (fault.code === 'NOT_A_NAME') this.withoutName += 1;
    if (isNotLocal(fault.code)) this.notLocal.add(fault);
    else (fault.code === 'NOT_COMPLETED' ? this.notCompleted : this.errors).add(fault);
  }

  *[Symbol.iterator](): Generator<FactFileFault, void, undefined> {
    yield* this.errors;
    yield* this.notCompleted;
    yield* this.notLocal;
  }
}
