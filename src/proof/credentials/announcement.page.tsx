import type { VNode } from 'preact';
import { ChampionPicture, checkTable, messageField, pictureAddress } from '#champions/parts.tsx';
import {
  type CohortMember,
  type CohortWithMembers,
  cohortMessage,
  cohortPath,
  findCohort,
} from '#champions/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { findScope } from '#people/public.ts';
import { companyAddressees } from '#register/public.ts';
import { cohortHolder, holderPath } from './addresses.rules.ts';
import { championWords } from './champion.messages.ts';
import { sendBadges } from './champion-mail.actions.ts';

interface Loaded {
  readonly cohort: CohortWithMembers;
  /** The members that have a contact. None for the programme office, which may not know. */
  readonly reachable: readonly CohortMember[];
  readonly message: Said | null;
  readonly checks: VNode;
}

async function load(visit: Visit): Promise<Loaded> {
  const { ctx, viewer, params, lang } = visit;
  const asked = await findCohort(ctx, params['slug'] ?? '');
  const cohort = found(asked?.owner.id === viewer.acting?.organisationId ? asked : null);
  const { owner, members } = cohort;
  const territory = owner.kind === 'territory' ? await findScope(ctx, 'territory', owner.id) : null;
  const ids = members.map((one) => one.actorId);
  const addressees = territory && (await companyAddressees({ ...ctx, territory }, ids, 'general'));
  const companies = members.map(({ actorId, slug, name }) => ({ id: actorId, slug, name }));
  return {
    cohort,
    reachable: members.filter((one) => addressees?.get(one.actorId)?.length),
    message: await cohortMessage(ctx, cohort),
    checks: await checkTable(visit, owner, companies, championWords.toComplete[lang]),
  };
}

/** More would not fit in the queue of pictures to draw. */
const picturesPerPage = 6;

function Pictures({ visit, cohort }: { visit: Visit; cohort: CohortWithMembers }): VNode {
  const w = inLang(championWords, visit.lang);
  const { rows, links } = paged(visit, cohort.members, {
    label: w.announcement,
    parameter: 'images',
    size: picturesPerPage,
  });
  return (
    <>
      <div class="champion-pictures">
        {rows.map((member) => (
          <div key={member.slug} class="stack" data-gap="small">
            <ChampionPicture visit={visit} cohort={cohort} member={member} />
            <p class="row">
              <a href={pictureAddress({ visit, cohort, member })} download={`${member.slug}.png`}>
                {w.download}
                <span class="visually-hidden">, {member.name}</span>
              </a>
              <a href={visit.href(holderPath(cohortHolder(cohort.slug, member.slug)))}>
                {w.ownPage}
                <span class="visually-hidden">, {member.name}</span>
              </a>
            </p>
          </div>
        ))}
      </div>
      {links}
    </>
  );
}

/** /champions/cohortes/:slug/annonce */
export const announcementForm: ActScreens = fieldScreens({
  load,
  fields: (_, { reachable }) => ({
    members: ask.several(
      championWords.recipients,
      reachable,
      (one) => ({ value: one.slug, label: one.name }),
      { hint: championWords.recipientsHint },
    ),
    message: messageField,
  }),
  page: (visit, { cohort, reachable, message, checks }) => {
    const { lang, site } = visit;
    const w = inLang(championWords, lang);
    const isTeam = cohort.owner.kind === 'territory';
    const noContact = isTeam && reachable.length === 0 ? w.noContact : null;
    const obstacle = site.mail === 'none' ? w.noMailServer : noContact;
    return {
      title: w.announcement,
      lead: w.announcementLead,
      crumbs: [{ path: cohortPath(cohort), label: cohort.title[lang] }],
      before: <Pictures visit={visit} cohort={cohort} />,
      ...(obstacle
        ? { instead: <Notice kind="info" text={obstacle} />, after: checks }
        : isTeam
          ? { after: checks }
          : { instead: checks }),
      saved: { message },
      button: w.send,
    };
  },
  mails: { to: championWords.tickedCompanies },
  act: ({ ctx, site }, { cohort }, sent) => sendBadges(ctx, cohort, site.publicUrl, sent),
  refusals: {},
});
