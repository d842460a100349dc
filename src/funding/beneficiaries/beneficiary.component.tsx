import type { VNode } from 'preact';
import { foldedText } from '#kit/base/text.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { ClosedTag, closureText } from '#register/parts.tsx';
import { fundingWords } from '../core/messages.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { needsClosureReview } from '../model/closure.rules.ts';
import { closureAdvice } from './messages.ts';

/** The page shows the present name; a file keeps the filed one. */
export function beneficiaryColumn<Row>(
  visit: Visit,
  applicationOf: (row: Row) => Application,
): DataColumn<Row> {
  return {
    type: 'text',
    id: 'beneficiaire',
    head: fundingWords.beneficiary[visit.lang],
    value: (row) => presentName(applicationOf(row)),
    exported: (row) => applicationOf(row).beneficiary,
    cell: (row) => (
      <>
        {presentName(applicationOf(row))}
        <ClosedTag visit={visit} of={{ activeUntil: applicationOf(row).company?.activeUntil }} />
      </>
    ),
  };
}

/** For a list's `alsoSearched`. */
export function filedName({ company, beneficiary }: Application): string {
  return company ? foldedText(beneficiary) : '';
}

interface NoticeProps {
  readonly visit: Visit;
  readonly application: Application;
  readonly isOverseer: boolean;
}

/** Anybody reads that it has closed. The manager also reads that it left the directory, and what to do. */
export function CompanyNotice({ visit, application, isOverseer }: NoticeProps): VNode | null {
  const { company } = application;
  const closure = company && closureText(visit, { ...company, isArchived: isOverseer && company.isArchived });
  if (!closure) return null;
  const isAtRisk = isOverseer && needsClosureReview(application);
  const title = `${company.name} — ${closure}`;
  if (!isAtRisk) return <Notice kind="info" text={title} />;
  return <Notice kind="warning" title={title} text={closureAdvice[visit.lang]} />;
}
