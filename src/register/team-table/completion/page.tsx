import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { askedPage, PageLinks } from '#kit/ui/paged.tsx';
import { localPath } from '#people/public.ts';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { layers } from '#register/actors/core/vocabulary.rules.ts';
import { logoOffer } from '#register/actors/logos/download.page.tsx';
import { accept } from '#register/actors/logos/logos.page.tsx';
import { logoRefusals } from '#register/actors/logos/messages.ts';
import { logoLimits } from '#register/actors/logos/rules.ts';
import { layerProposals } from '#register/observatory/settings/layers.queries.ts';
import { actingOf } from '../table/change.actions.ts';
import { tablePath } from '../table/change.rules.ts';
import { type Completion, completePages } from './actions.ts';
import { gridQuestion } from './grid.component.tsx';
import { layerOffer } from './layers.page.tsx';
import { completionRefusals, completionWords } from './messages.ts';
import { leadingCompanies, type Organisation, readOrganisations } from './queries.ts';
import { completedMax, completionAddress, presentationGaps, secureWebsite } from './rules.ts';

interface Loaded {
  readonly organisations: readonly Organisation[];
  /** Of the headcounts that are asked for: the last one that has ended. */
  readonly year: number;
  readonly back: string;
  /** Null where the address names the organisations: their website and their contact are then asked for too. */
  readonly paging: { readonly page: number; readonly pages: number } | null;
  /** To fetch the logos whose addresses an imported list gave, and to accept the proposed layers. */
  readonly offers: readonly (VNode | null)[];
}

/** A page's form names its organisations, so that it is read for the rows that were shown. */
async function load(visit: Visit): Promise<Loaded> {
  actingOf(visit);
  const { ctx } = visit;
  const query = visit.url.searchParams;
  const today = civilDay(ctx.now());
  const named = query.get('entreprises')?.match(/[a-z0-9-]+/g) ?? null;
  const leading = named && !query.has('page') ? null : await leadingCompanies(ctx, today);
  const pages = Math.max(1, Math.ceil((leading?.length ?? 0) / completedMax));
  const page = Math.min(askedPage(visit), pages);
  const slugs =
    named ?? leading?.slice((page - 1) * completedMax, page * completedMax).map((one) => one.slug) ?? [];
  const organisations = await readOrganisations(ctx, slugs.slice(0, completedMax), today);
  return {
    organisations,
    year: Number(today.slice(0, 4)) - 1,
    back: localPath(query.get('retour') ?? '') ?? tablePath,
    paging: leading && { page, pages },
    offers: [
      leading && (await layerOffer(visit, await layerProposals(ctx))),
      organisations.some((one) => !one.hasLogo) ? await logoOffer(visit) : null,
    ],
  };
}

/** Asks only for what it lacks. Totem never opens the website: the person tries it. */
function organisationField(one: Organisation, { year, paging }: Loaded, lang: Lang): FormField<Completion> {
  const w = inLang(completionWords, lang);
  const { id, slug, name } = one;
  const gaps = presentationGaps(one);
  const needsEnglish = gaps.includes('english') || gaps.includes('outdatedEnglish');
  const secure = secureWebsite(one);
  const layerHint = one.layer ? w.inferred(layers[one.layer][lang]) : one.proposal ? w.proposed : undefined;
  const fields = {
    logo: ask.file(w.logo, { accept }).optional().named(`logo-${slug}`).askedIf(gaps.includes('logo')),
    summary: ask
      .long(w.french, { max: 2000, lines: 2, hint: w.inFrench })
      .optional()
      .named(`summary_fr-${slug}`)
      .askedIf(gaps.includes('french')),
    english: ask
      .long(w.english, { max: 2000, lines: 2, hint: w.inEnglish })
      .optional()
      .named(`summary_en-${slug}`)
      .askedIf(needsEnglish),
    layer: ask
      .choice(w.layer, layers, { prompt: w.noLayer, hint: layerHint })
      .optional()
      .named(`layer-${slug}`)
      .askedIf(one.layer === null || one.proposal !== undefined),
    works: ask
      .tick(w.websiteWorks)
      .ifBlank(false)
      .named(`works-${slug}`)
      .askedIf(!paging && secure !== null),
    website: ask
      .link(secure ? w.otherWebsite : w.website)
      .optional()
      .named(`website-${slug}`)
      .askedIf(!paging && (gaps.includes('website') || gaps.includes('uncheckedWebsite'))),
    headcount: ask
      .integer(w.headcount(year), { min: 0, max: 1_000_000 })
      .optional()
      .named(`headcount_${year}-${slug}`)
      .askedIf(one.lacksHeadcount),
    raised: ask.amount(w.raised(year)).optional().named(`raised_${year}-${slug}`).askedIf(one.lacksFunds),
    address: ask
      .email(w.address)
      .optional()
      .named(`contact_email-${slug}`)
      .askedIf(!paging && gaps.includes('address')),
  };
  const noLongerAsked = (
    ['summary', 'english', 'layer', 'website', 'headcount', 'raised', 'address'] as const
  ).filter((key) => fields[key].parts.questions(key, lang).length === 0);
  return ask
    .group(fields)
    .check(
      (typed) =>
        noLongerAsked.some(
          (key) => typed[key] !== null && !(key === 'layer' && typed[key] === one.layer),
        ) && {
          field: null,
          code: 'FILLED_MEANWHILE',
          sentence: w.filledMeanwhile(name),
        },
    )
    .map(({ logo, summary, headcount, english, layer, raised, works, website, address }) => ({
      id,
      slug,
      logo,
      texts: {
        summary_fr: summary,
        summary_en: english,
        [`headcount_${year}`]: headcount?.toString() ?? null,
        layer,
        [`raised_${year}`]: raised === null ? null : typedAmount(raised, lang),
        website: website ?? (works ? secure : null),
        contact_email: address,
      },
    }));
}

function pagePath(page: number): string {
  return `${completionPath}?page=${page}`;
}

function gridField(visit: Visit, loaded: Loaded): FormField<readonly Completion[]> {
  const rows = ask.each(loaded.organisations, (one) => organisationField(one, loaded, visit.lang));
  const questions = (name: string, lang: Lang): Question[] => [
    gridQuestion({ visit, ...loaded, questions: rows.parts.questions(name, lang) }),
  ];
  return rows.askedAs({ parts: { questions } });
}

/** /territoire/pages-a-completer?page=N, or ?entreprises=SLUG+SLUG&retour=PATH */
export const completionForm: ActScreens = fieldScreens({
  load,
  fields: gridField,
  page: (visit, { organisations, back, paging, offers }) => {
    const w = inLang(completionWords, visit.lang);
    const outdated = organisations.filter((one) => one.isOutdated);
    const path = completionAddress(
      organisations.map((one) => one.slug),
      back,
    );
    const isLacking = (one: Organisation): boolean =>
      one.lacksHeadcount ||
      one.lacksFunds ||
      one.layer === null ||
      one.proposal !== undefined ||
      presentationGaps(one).length > 0;
    return {
      title: w.title,
      lead: paging ? `${w.order} ${w.lead}` : w.lead,
      before: offers,
      path: paging ? `${path}&page=${paging.page}` : path,
      crumbs: [{ path: back, label: w.back }],
      closed: organisations.some(isLacking) ? null : w.nothingMissing,
      texts: {
        saved: Object.fromEntries(outdated.map((one) => [`summary_en-${one.slug}`, one.english])),
        values: Object.fromEntries(organisations.map((one) => [`layer-${one.slug}`, one.proposal])),
      },
      button: w.save,
      beside: paging ? <a href={visit.href(tablePath)}>{w.table}</a> : undefined,
      after: paging && <PageLinks visit={visit} label={w.title} {...paging} address={pagePath} />,
    };
  },
  next: (_done, _visit, { back, paging }) => (paging ? pagePath(paging.page) : back),
  // Of the table's cells, only memberships send mail.
  mails: null,
  act: (visit, _, sent) => completePages(visit, sent),
  refusals: { ...logoRefusals, ...completionRefusals },
  statuses: { FILLED_MEANWHILE: 409 },
  files: logoLimits,
  takesPlainPost: true,
});
