import { inLang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { lastDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { toTeam } from '../../candidature/candidatures/mailed.component.ts';
import { instructionRefusals, instructionWords } from '../../core/office.messages.ts';
import { mayInstruct } from '../../core/office.permissions.ts';
import { type ProposalRefusal, proposalRefusals } from '../../model/request-life.rules.ts';
import { deskOf } from '../examination/access.page.ts';
import { openVisits } from '../site-visits/queries.ts';
import { proposeCandidature } from './proposal.actions.ts';

export const proposal = declareForm<{ slug: string; seen: string }, string, unknown>({
  load: async (visit) => ({ slug: visit.params['slug'] ?? '', seen: (await visit.form()).text('seen') }),
  form: ({ lang }, { slug, seen }) => ({
    path: `/instruction/${slug}/presentation`,
    hidden: { seen },
    button: instructionWords.propose[lang],
  }),
  mails: toTeam,
  act: ({ ctx, viewer, site }, shown, { once }) =>
    proposeCandidature(ctx, viewer, { ...shown, once, linkTo: (path) => `${site.publicUrl}${path}` }),
  refusals: instructionRefusals,
  back: (_visit, { slug }) => `/instruction/${slug}`,
});

/** GET /instruction/:slug/presentation: the version that the jury would read, and everything that still prevents it. */
export async function showProposal(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(instructionWords, lang);
  const file = await deskOf(visit);
  const version = await lastDeposit(ctx, file.id);
  const visits = await openVisits(ctx, file.id);
  const refusals = proposalRefusals({ state: file.state, open: file.open, visits, lastDeposit: version });
  return page(visit, {
    ...(await deskFrame(visit, file, 'proposal')),
    body: (
      <Card title={w.proposal}>
        <p>{w.proposeLead}</p>
        {version !== null && (
          <p>
            <a href={visit.href(`/candidatures/${file.slug}/depots/${version}`)}>{w.readVersion(version)}</a>
          </p>
        )}
        {mayInstruct(visit.viewer) &&
          (refusals.length > 0 ? (
            <Blocked visit={visit} slug={file.slug} refusals={refusals} />
          ) : (
            <proposal.Form visit={visit} thing={{ slug: file.slug, seen: String(version) }} />
          ))}
      </Card>
    ),
  });
}

type BlockedProps = { visit: Visit; slug: string; refusals: readonly ProposalRefusal[] };

/** The refused act stays visible with every reason: the same rule refuses it when it is forced. */
function Blocked({ visit, slug, refusals }: BlockedProps) {
  const w = inLang(instructionWords, visit.lang);
  return (
    <div class="blocked">
      <button type="button" class="button" aria-disabled="true" aria-describedby="why-blocked">
        {w.propose}
      </button>
      <div id="why-blocked">
        {refusals.map((code) => (
          <p key={code} class="blocked-reason">
            {instructionRefusals[code][visit.lang]}{' '}
            {code === 'REQUEST_OPEN' && (
              <a href={visit.href(`/instruction/${slug}/demandes`)}>{w.seeOpenRequests}</a>
            )}
          </p>
        ))}
      </div>
    </div>
  );
}
