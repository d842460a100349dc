import type { JSX } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import {
  answerNames,
  checkNames,
  claimText,
  commandWords,
  headline,
  reasonText,
} from '../verifier/messages.ts';
import type { Report } from '../verifier/report.rules.ts';
import { words } from './messages.ts';

const tones = {
  valid: 'success',
  consistent: 'warning',
  invalid: 'error',
  yes: 'success',
  no: 'error',
  unverifiable: 'warning',
} as const;

export function ReportView({ report, lang }: { report: Report; lang: Lang }): JSX.Element {
  const w = inLang(words, lang);
  const { verdict, credential, checks } = report;
  const open = checks.filter((one) => one.answer !== 'yes' && one.reason !== 'NOT_CHECKED');
  const cause = open.find((one) => one.answer === 'no') ?? open[0];
  return (
    <section class="credential stack">
      <Notice kind={tones[verdict]} role="status" title={headline(report, lang)}>
        {cause && <p>{reasonText(cause, lang)}</p>}
        {credential && <p>{claimText(credential, lang)}</p>}
        {verdict === 'consistent' && <p>{commandWords.asOf[lang]}</p>}
      </Notice>
      <DataTable
        caption={w.results}
        note={w.limits}
        rows={checks}
        columns={[
          { head: w.check, cell: (one) => checkNames[one.name][lang] },
          {
            head: w.answer,
            cell: (one) => (
              <span class="badge" data-tone={tones[one.answer]}>
                {answerNames[one.answer][lang]}
              </span>
            ),
          },
          { head: w.reason, text: true, cell: (one) => reasonText(one, lang) },
        ]}
      />
    </section>
  );
}
