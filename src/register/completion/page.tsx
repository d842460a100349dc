import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { localPath } from '#people/public.ts';
import { logoOffer } from '../logos/download.page.tsx';
import { accept } from '../logos/logos.page.tsx';
import { logoRefusals } from '../logos/messages.ts';
import { logoLimits } from '../logos/rules.ts';
import { actingOf } from '../table/change.actions.ts';
import { tablePath } from '../table/change.rules.ts';
import { type Completion, completePages } from './actions.ts';
import { completionRefusals, completionWords } from './messages.ts';
import { lackingHeadcount, readPresentations } from './queries.ts';
import { completedMax, completionAddress, type Presentation, presentationGaps } from './rules.ts';

interface Organisation extends Presentation {
  readonly lacksHeadcount: boolean;
}

interface Loaded {
  readonly organisations: readonly Organisation[];
  /** Of the headcounts that are asked for: the last one that has ended. */
  readonly year: number;
  readonly back: string;
  /** To fetch the logos whose addresses an imported list gave. */
  readonly offer: VNode | null;
}

async function load(visit: Visit): Promise<Loaded> {
  actingOf(visit);
  const query = visit.url.searchParams;
  const slugs = query.get('entreprises')?.match(/[a-z0-9-]+/g) ?? [];
  const today = civilDay(visit.ctx.now());
  const asked = slugs.slice(0, completedMax);
  const presentations = await readPresentations(visit.ctx, asked);
  const lacking = await lackingHeadcount(visit.ctx, asked, today);
  return {
    organisations: presentations.map((one) => ({ ...one, lacksHeadcount: lacking.has(one.id) })),
    year: Number(today.slice(0, 4)) - 1,
    back: localPath(query.get('retour') ?? '') ?? tablePath,
    offer: await logoOffer(visit),
  };
}

/** Asks only for what it lacks. Totem never opens the website: the person tries it. */
function organisationField(one: Organisation, year: number, lang: Lang): FormField<Completion> {
  const w = inLang(completionWords, lang);
  const { id, slug, name, french } = one;
  const gaps = presentationGaps(one);
  const needsEnglish = gaps.includes('english') || gaps.includes('outdatedEnglish');
  const secure = /^http:\/\//i.test(one.website ?? '') ? `https${one.website?.slice('http'.length)}` : null;
  const trial = secure && (
    <p>
      {w.tryWebsite}
      <a href={secure} target="_blank" rel="noreferrer">
        {secure}
      </a>
    </p>
  );
  const fields = {
    logo: ask.file(w.logo, { accept }).optional().named(`logo-${slug}`).askedIf(gaps.includes('logo')),
    french: ask
      .note('', <blockquote lang="fr">{french}</blockquote>)
      .askedIf(needsEnglish && french !== null),
    original: ask
      .note('', <blockquote lang="en">{one.english}</blockquote>)
      .askedIf(gaps.includes('french') && !needsEnglish),
    summary: ask
      .long(w.french, { max: 2000, lines: 3 })
      .optional()
      .named(`summary_fr-${slug}`)
      .askedIf(gaps.includes('french')),
    english: ask
      .long(w.english, { max: 2000, lines: 3 })
      .optional()
      .named(`summary_en-${slug}`)
      .askedIf(needsEnglish),
    trial: ask.note('', trial).askedIf(secure !== null),
    works: ask
      .tick(w.websiteWorks)
      .ifBlank(false)
      .named(`works-${slug}`)
      .askedIf(secure !== null),
    website: ask
      .link(secure ? w.otherWebsite : w.website)
      .optional()
      .named(`website-${slug}`)
      .askedIf(gaps.includes('website') || gaps.includes('uncheckedWebsite')),
    headcount: ask
      .integer(w.headcount(year), { min: 0, max: 1_000_000 })
      .optional()
      .named(`headcount_${year}-${slug}`)
      .askedIf(one.lacksHeadcount),
    address: ask.email(w.address).optional().named(`contact_email-${slug}`).askedIf(gaps.includes('address')),
  };
  const noLongerAsked = (['summary', 'english', 'website', 'headcount', 'address'] as const).filter(
    (key) => fields[key].parts.questions(key, lang).length === 0,
  );
  return ask
    .group(ask.section(name, fields, { kind: 'group' }))
    .check(
      (typed) =>
        noLongerAsked.some((key) => typed[key] !== null) && {
          field: null,
          code: 'FILLED_MEANWHILE',
          sentence: w.filledMeanwhile(name),
        },
    )
    .map(({ logo, summary, headcount, english, works, website, address }) => ({
      id,
      slug,
      logo,
      texts: {
        summary_fr: summary,
        summary_en: english,
        [`headcount_${year}`]: headcount?.toString() ?? null,
        website: website ?? (works ? secure : null),
        contact_email: address,
      },
    }));
}

/** /territoire/pages-a-completer?entreprises=SLUG+SLUG&retour=PATH */
export const completionForm: ActScreens = fieldScreens({
  load,
  fields: ({ lang }, { organisations, year }) =>
    ask.each(organisations, (one) => organisationField(one, year, lang)),
  page: ({ lang }, { organisations, back, offer }) => {
    const w = inLang(completionWords, lang);
    const outdated = organisations.filter((one) => one.isOutdated);
    return {
      title: w.title,
      lead: w.lead,
      before: organisations.some((one) => !one.hasLogo) && offer,
      path: completionAddress(
        organisations.map((one) => one.slug),
        back,
      ),
      crumbs: [{ path: back, label: w.back }],
      closed: organisations.some((one) => one.lacksHeadcount || presentationGaps(one).length > 0)
        ? null
        : w.nothingMissing,
      texts: { saved: Object.fromEntries(outdated.map((one) => [`summary_en-${one.slug}`, one.english])) },
      button: w.save,
    };
  },
  // Of the table's cells, only memberships send mail.
  mails: null,
  act: (visit, _, sent) => completePages(visit, sent),
  refusals: { ...logoRefusals, ...completionRefusals },
  statuses: { FILLED_MEANWHILE: 409 },
  files: logoLimits,
  takesPlainPost: true,
});
