import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { commitmentTone } from '#label/parts.tsx';
import type { PublicCommitment } from '#label/public.ts';
import { RecordLink } from '../core/cards.component.tsx';
import { outcomeDetails, outcomeText, pledgedText } from './content.component.ts';
import { territoryWords } from './messages.ts';
import { isPledgeOfMeans, type LabelResults } from './rules.ts';

function worded(text: PublicCommitment['wording'], lang: Lang): VNode {
  return <span lang={text[lang] === null ? 'fr' : undefined}>{text[lang] ?? text.fr}</span>;
}

/** Each pledge beside what was delivered. */
export function Pledges({
  visit,
  results: { commitments },
}: {
  readonly visit: Visit;
  readonly results: LabelResults;
}): VNode | null {
  if (commitments.length === 0) return null;
  const { lang } = visit;
  const w = inLang(territoryWords, lang);
  const columns: Column<PublicCommitment>[] = [
    {
      head: w.pledge,
      cell: ({ wording, owner, path }) => (
        <>
          <RecordLink visit={visit} href={path}>
            {worded(wording, lang)}
          </RecordLink>{' '}
          <small lang="fr">{owner}</small>
        </>
      ),
    },
    { head: w.pledged, cell: (one) => pledgedText(one, lang) },
    {
      head: w.delivered,
      cell: (one) => (
        <div>
          <span class="badge" data-tone={commitmentTone(one.standing)}>
            {outcomeText(one, lang)}
          </span>{' '}
          {outcomeDetails(one, lang)} {one.said && <small>{worded(one.said, lang)}</small>}
        </div>
      ),
    },
  ];
  return (
    <section aria-labelledby="engagements">
      <h2 id="engagements">{w.pledges}</h2>
      <div class="result-table stack" data-kind="pledges">
        <DataTable caption={w.means} rows={commitments.filter(isPledgeOfMeans)} columns={columns} />
        <DataTable
          caption={w.goals}
          rows={commitments.filter((one) => !isPledgeOfMeans(one))}
          columns={columns}
        />
      </div>
    </section>
  );
}
