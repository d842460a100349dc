import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { pairChoices, standingAssignments } from '../jury/jury.queries.ts';
import { juryWords } from '../jury/messages.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { directWords } from './direct.messages.ts';
import { directForm, loadOffer } from './direct.page.ts';
import { assignmentPath, pairChoice, pairChoiceEnd, proposalApproval, withdrawal } from './forms.page.ts';
import { assignmentWords } from './messages.ts';
import { AssignmentTerms, ProposalSection } from './proposal.page.tsx';
import { type JuryToAssign, proposalPrint, propose, suggestedTerms, type Terms } from './propose.rules.ts';
import { readJury } from './queries.ts';

interface Names {
  readonly titles: ReadonlyMap<string, string>;
  readonly names: ReadonlyMap<string, string>;
}

/** What is entrusted now, with what takes it back: one by one, or all of it. `path`: `/jury/:session/affectation`. */
export function StandingAssignments({
  visit,
  path,
  rows,
  titles,
  names,
}: Names & { visit: Visit; path: string; rows: Awaited<ReturnType<typeof standingAssignments>> }) {
  const w = inLang(assignmentWords, visit.lang);
  return (
    <section>
      <h2 id="now">{w.now}</h2>
      {rows.length === 0 ? (
        <p>{w.nothing}</p>
      ) : (
        <>
          <DataTable
            caption={w.now}
            hideCaption
            rows={rows}
            columns={[
              { head: w.dossier, cell: (one) => titles.get(one.dossier) ?? '–' },
              { head: w.expert, cell: (one) => names.get(one.expert) ?? '–' },
              { head: w.why, text: true, cell: (one) => (visit.lang === 'fr' ? one.why_fr : one.why_en) },
              {
                head: w.act,
                text: true,
                cell: (one) => (
                  <withdrawal.Form
                    visit={visit}
                    thing={{ path: `${path}/retrait`, id: one.id }}
                    about={`${titles.get(one.dossier) ?? '–'}, ${names.get(one.expert) ?? '–'}`}
                  />
                ),
              },
            ]}
          />
          <withdrawal.Form
            visit={visit}
            thing={{ path: `${path}/retrait` }}
            folded={w.withdrawAll}
            button={{ label: w.withdrawAllNow, kind: 'danger' }}
          />
        </>
      )}
    </section>
  );
}

/** The pairs fixed by hand, each with the button that leaves it to the computing again. */
export function HandPairs({
  visit,
  rows,
  titles,
  names,
}: Names & { visit: Visit; rows: Awaited<ReturnType<typeof pairChoices>> }) {
  const w = inLang(assignmentWords, visit.lang);
  if (rows.length === 0) return null;
  return (
    <ul class="stack" data-gap="small">
      {rows.map((one) => (
        <li key={one.id} class="row">
          <span>
            {titles.get(one.dossier)}, {names.get(one.expert)}. {w[one.choice]}. {one.reason}
          </span>
          <pairChoiceEnd.Form
            visit={visit}
            thing={one.id}
            about={`${titles.get(one.dossier)}, ${names.get(one.expert)}`}
          />
        </li>
      ))}
    </ul>
  );
}

/** GET /jury/:session/affectation?avis=&min=&max=&objectif=&graine=: the proposal, computed and not written. */
export const showAssignment: Screen = (visit) =>
  draw(visit, (name) => visit.url.searchParams.get(name) ?? '');

/** A refused proposal is computed again with the settings that were sent. */
export const postAssignment = proposalApproval.postOn(async (visit) =>
  draw(visit, (await visit.form()).text),
);

async function draw(visit: Visit, text: (name: string) => string): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(assignmentWords, lang);
  const session = found(await findSession(ctx, visit.params['session'] ?? ''));
  const jury = await readJury(ctx, session.id);
  const path = assignmentPath(visit);
  const shown = {
    visit,
    path,
    titles: new Map(jury.dossiers.map((one) => [one.id, one.title[lang]])),
    names: new Map(jury.experts.map((one) => [one.id, one.name])),
  };
  const offer = await loadOffer(visit);
  const isEmpty = jury.dossiers.length === 0 || jury.experts.length === 0;
  return page(visit, {
    title: w.title,
    crumbs: [
      { path: '/jury', label: juryWords.sessions[lang] },
      { path: `/jury/${session.slug}`, label: session.title[lang] },
    ],
    headers: { 'cache-control': 'private, no-store' },
    heading: { lead: w.lead },
    body: (
      <>
        {visit.site.mail === 'none' && <MailNotice visit={visit} />}
        {offer.dossiers.length > 0 && offer.experts.length > 0 && (
          <section>
            <h2>{directWords.title[lang]}</h2>
            <directForm.Form visit={visit} thing={offer} />
          </section>
        )}
        {isEmpty ? (
          <Notice kind="info" text={w.needBoth} />
        ) : (
          <Computed visit={visit} path={path} jury={jury} terms={suggestedTerms(text, jury)} typed={text} />
        )}
        <StandingAssignments {...shown} rows={await standingAssignments(ctx, session.id)} />
        {!isEmpty && (
          <>
            <HandPairs {...shown} rows={await pairChoices(ctx, session.id)} />
            <pairChoice.Form visit={visit} thing={jury} folded={w.hand} intro={w.handLead} />
          </>
        )}
      </>
    ),
  });
}

function Computed(props: {
  visit: Visit;
  path: string;
  jury: JuryToAssign;
  terms: Terms;
  typed: (name: string) => string;
}) {
  const proposal = propose(props.jury, props.terms);
  return (
    <>
      <ProposalSection {...props} proposal={proposal} print={proposalPrint(props.terms, proposal)} />
      <AssignmentTerms {...props} proposal={proposal} />
    </>
  );
}
