// The parts of a company's page. `whole-form.page.ts` joins them.
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import type { FormLook, FormSpec } from '#kit/forms/form-spec.ts';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findActors } from '#register/actors/actors/actor.queries.ts';
import { shownActor } from '#register/actors/actors/values.queries.ts';
import { publicText } from '#register/actors/company-facts/visibility.component.ts';
import type { OwnField } from '#register/actors/core/actor.rules.ts';
import { factText } from '#register/actors/figures/data/fact-text.rules.ts';
import { logoWords } from '#register/actors/logos/messages.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { itemLists } from '#register/actors/publishing/list.component.tsx';
import {
  type PageAnswers,
  type PageContent,
  pageAnswersOf,
  withChanges,
} from '#register/actors/updates/page-answers.rules.ts';
import { type CompanyVisit, companyPath } from '#register/community/companies/company.rules.ts';
import { companyVisit } from '#register/community/companies/reader.queries.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { type Contact, readContacts } from '#register/community/contacts/queries.ts';
import type { FigureChoice, FounderChoice } from './consent.actions.ts';
import { figureStates, ownPageWords as w } from './messages.ts';
import {
  type Founder,
  type ListingRequest,
  type OwnFigures,
  readOwnAdditions,
  readOwnFigures,
  type SentLogo,
  sentLogos,
  type WaitingChange,
  waitingChanges,
  waitingListingRequests,
} from './queries.ts';
import { type FigureState, ownPageTab, proposedState, waitingListAnswers } from './rules.ts';

export interface OwnPage {
  readonly visit: CompanyVisit;
  readonly published: PageContent;
  /** The territory's own sectors, which only its team gives. */
  readonly ownSectors: readonly OwnField[];
  readonly waiting: readonly WaitingChange[];
  readonly listingRequests: readonly ListingRequest[];
  readonly reviewsEdits: boolean;
  readonly logo: StoredLogo | undefined;
  readonly sentLogo: SentLogo | undefined;
  readonly founders: readonly Founder[];
  /** The reader's own. */
  readonly contact: Contact | undefined;
  /** Empty unless the reader is a manager. */
  readonly figures: readonly OwnFigures[];
  /** The posted form, when it asks for a preview. */
  readonly previewed?: Form | undefined;
}

export async function loadOwnPage(request: Visit): Promise<OwnPage> {
  const visit = await companyVisit(request);
  const { ctx, company } = visit;
  const { links, founders } = await readOwnAdditions(ctx.db, company.slug);
  const contacts = (await readContacts(ctx, [company.id])).filter(
    (one) => one.email === company.reader.email,
  );
  return {
    visit,
    published: { facts: found(await shownActor(ctx.db, company.slug)).facts, links },
    ownSectors: (await findActors(ctx, [company.slug])).get(company.slug)?.subdomains ?? [],
    waiting: await waitingChanges(ctx.db, company),
    listingRequests: await waitingListingRequests(ctx.db, company),
    reviewsEdits: (await readCompanySettings(ctx)).reviewsEdits,
    logo: (await actorLogos(ctx, [company.slug])).get(company.slug),
    sentLogo: (await sentLogos(ctx.db, company))[0],
    founders,
    contact: contacts.find(({ id }) => founders.some((one) => one.id === id)) ?? contacts[0],
    figures: company.reader.isManager ? await readOwnFigures(ctx, company, visit.lang) : [],
  };
}

function pathOf({ visit }: OwnPage): string {
  return companyPath(visit.company, ownPageTab);
}

export const back = (_: Visit, page: OwnPage): string => pathOf(page);

export function textsSpec(
  { lang }: Visit,
  page: OwnPage,
): Pick<FormSpec, 'path' | 'hidden'> & FormLook & { saved: PageAnswers } {
  return {
    path: pathOf(page),
    intro: (page.reviewsEdits ? w.reviewed : w.direct)[lang],
    saved: {
      ...pageAnswersOf(withChanges(page.published, page.waiting)),
      ...waitingListAnswers(page.waiting),
    },
    hidden: { act: 'page' },
    button: [
      { label: w.save[lang] },
      { label: w.showPreview[lang], kind: 'secondary', name: 'preview', value: 'yes' },
    ],
    // Turbo does not show a page that answers a post with 200, as the preview does.
    data: { turbo: 'false' },
  };
}

export interface LogoAnswers {
  readonly files: IncomingFile | null;
  readonly remove: boolean;
}

export function logoFields(_: Visit, { logo, sentLogo }: OwnPage): FormField<LogoAnswers> {
  return ask.group<LogoAnswers>({
    files: ask.file(logoWords.file, { hint: logoWords.fileHint, accept: pictureAccept }).optional(),
    remove: ask
      .tick(logoWords.remove, { hint: logoWords.removeHint })
      .or(false)
      .askedIf(logo !== undefined || sentLogo?.state === 'waiting'),
  });
}

export function founderFields(_: Visit, { visit, founders, contact }: OwnPage): FormField<FounderChoice> {
  const others = visit.company.reader.isManager ? founders.filter(({ id }) => id !== contact?.id) : [];
  return ask.group<FounderChoice>({
    isShown: ask.tick(w.showMe).named('shown'),
    founder: ask.text(w.founderName, { max: 100, autocomplete: 'name' }).when('shown', ['yes']),
    jobTitle: ask.text(w.jobTitle, { max: 100 }).optional().when('shown', ['yes']),
    removed: ask
      .several(w.removeFounders, others, ({ id, name }) => ({ value: id, label: name }))
      .or([])
      .askedIf(others.length > 0),
  });
}

export function savedFounder({ founders, contact }: OwnPage): FounderChoice {
  return {
    isShown: founders.some(({ id }) => id === contact?.id),
    founder: contact?.name ?? null,
    jobTitle: contact?.jobTitle ?? null,
    removed: [],
  };
}

function hiddenFiguresNote(figures: readonly OwnFigures[], lang: Lang): FormField<null> {
  const lists = figures.map(({ group, hidden }) => ({
    title: w.wouldPublish[lang](w[group][lang]),
    lines: hidden.map((line) => publicText(line, lang)),
  }));
  const ids = figures.flatMap(({ hidden }) => hidden.map((line) => line.id));
  return ask.note(w.figures, itemLists(lists, lang, ids.join(' ') || 'none'));
}

export interface FigureAnswers {
  readonly choices: readonly FigureChoice[];
  readonly lists: null;
  readonly others: null;
  readonly listed: string;
}

export function figureFields({ lang }: Visit, { figures }: OwnPage): FormField<FigureAnswers> {
  return ask.group<FigureAnswers>({
    choices: ask.each(figures, ({ group, state: held, facts, others }) => {
      const among: FigureState[] = [
        'public',
        'confidential',
        ...(proposedState(held) === 'mixed' ? ['mixed' as const] : []),
      ];
      const labels = { ...figureStates, ...(held === 'public' && { mixed: w.staysPublic }) };
      const hint = [
        ...facts.map((one) => `${factText(one, lang)} (${one.date.slice(0, 4)})`),
        ...others.map((line) => line.text),
      ].join(' · ');
      return ask
        .choice(w[group], labels, { kind: 'radio', among, hint })
        .ifBlank(null)
        .map<FigureChoice>(
          (state) => ({ group, state }),
          ({ state }) => state,
        )
        .named(group);
    }),
    lists: hiddenFiguresNote(figures, lang),
    others: ask.note(w.neverPublished),
    listed: ask.hidden(),
  });
}

export function savedFigures({ figures }: OwnPage): FigureChoice[] {
  return figures.map(({ group, state }) => ({ group, state: proposedState(state) }));
}
