import { deskPanel } from '#intake/parts.tsx';
import type { DeskList } from '#intake/public.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Panel } from '#kit/lists/list.ts';
import { answeredCall } from '../call/calls/queries.ts';
import { findDeposit, lastDeposit } from '../candidature/candidatures/deposits.queries.ts';
import { findLabelRequest } from '../candidature/candidatures/label-request.queries.ts';
import { candidatureConflicts } from '../candidature/candidatures/membership.queries.ts';
import { fileOnDesk } from '../candidature/candidatures/progress.queries.ts';
import { ExpectedLine } from '../candidature/candidatures/status.component.tsx';
import { LabelAndRules } from '../candidature/dossier/governance/label-request.component.tsx';
import { FrozenAnswers } from '../candidature/filing/deposit-content.component.tsx';
import { instructionWords } from '../core/office.messages.ts';
import { notedCandidature } from './files-desk.component.ts';
import type { FileRow } from './files-list.page.tsx';

/** The last deposit of a candidature, beside the list. Not for a member of its team. */
export async function filePanel(visit: Visit, list: DeskList<FileRow>, slug: string): Promise<Panel | null> {
  const { ctx, lang } = visit;
  const file = await fileOnDesk(ctx, slug);
  const row = file && { ...file, contactName: null };
  if (!row) return null;
  const conflict = (await candidatureConflicts(ctx, visit.viewer)).get(slug);
  if (conflict) return { title: row.title[lang], body: <p>{conflictOfInterest(conflict)[lang]}</p> };
  const deposit = await findDeposit(ctx, row.id, (await lastDeposit(ctx, row.id)) ?? 0);
  const call = deposit && (await answeredCall(ctx, deposit.content.call));
  const content = (
    <>
      <ExpectedLine visit={visit} expected={row.expected} />
      {deposit && call && (
        <>
          <p>
            <a href={visit.href(`/candidatures/${slug}/depots/${deposit.number}`)}>
              {instructionWords.readVersion[lang](deposit.number)}
            </a>
          </p>
          <LabelAndRules lang={lang} request={await findLabelRequest(ctx, row.id)} />
          <FrozenAnswers
            images={`/candidatures/${slug}/depots/${deposit.number}/images`}
            visit={visit}
            slug={slug}
            call={call.content}
            content={deposit.content}
          />
        </>
      )}
    </>
  );
  return deskPanel(visit, list, row, notedCandidature(row, lang), content);
}
