import type { ComponentChildren, VNode } from 'preact';
import type { Lang, Said } from '../base/i18n.ts';
import type { Area } from '../context/areas.ts';
import type { CompanyGroups } from '../context/company-groups.ts';
import type { Ctx } from '../context/ctx.ts';
import type { PublicPages } from '../context/public-pages.ts';
import type { Viewer } from '../context/viewer.ts';
import type { Tx } from '../db/database.ts';
import type { MapLibrary } from './assets.ts';
import type { BasemapStyle } from './basemap.ts';
import type { Form } from './form.ts';
import type { FrenchTexts } from './french-texts.ts';
import type { ChosenCompany, LabelResults, SinceTitle } from './label-results.ts';
import type { NetworkReads } from './network-reads.ts';
import type { OnlineMaps } from './online-maps.ts';
import type { HostingProblem, MandateTools, WorkspaceMenu } from './workspace.ts';

/** What the header and the page titles show of this site. */
export interface SiteIdentity {
  /** The territory whose site this is. */
  readonly territoryId?: string | undefined;
  readonly name: string;
  /** The path of its home page. */
  readonly home: string;
  readonly signature?: string | undefined;
  /** The address of its logo. */
  readonly logo?: string | undefined;
  readonly hidesName?: boolean | undefined;
  /** Its postal address. */
  readonly address?: string | undefined;
  /** `#rrggbb`, for its documents. */
  readonly colour?: string | undefined;
  /** Its pages on social networks. */
  readonly links?: readonly { readonly label: string; readonly url: string }[];
  /** The CSS variables of its colour. */
  readonly palette?: Readonly<Record<string, string>> | undefined;
}

export const defaultIdentity: SiteIdentity = { name: 'Totem', home: '/' };

export interface NavLink {
  /** Or a web or mail address. */
  readonly path: string;
  readonly label: string;
  /** Other addresses that belong to its section. */
  readonly also?: readonly string[];
  /** The team typed its address. */
  readonly isTyped?: boolean;
}

/** A saved view of a working list. */
export interface ListView {
  readonly id: string;
  readonly name: string;
  /** Its filters, order, groups and columns, as in an address. */
  readonly query: string;
}

/** What another module adds to the agenda, in the reader's language. */
export interface AgendaEntry {
  readonly path: string;
  readonly title: string;
  /** Of a title that is not translated. */
  readonly lang: Lang | undefined;
  readonly day: string;
  readonly detail: string;
  readonly picture: string | null;
}

export interface LabelMention {
  readonly text: Said;
  /** Where anybody can check it. */
  readonly url: string;
}

/** An applicant's own site. It has keys only once the office has confirmed its address. */
export interface ApplicantSite {
  readonly url: string;
  readonly isConfirmed: boolean;
  readonly publicKey: string | null;
  /** The territory's id on that site. */
  readonly remoteId: string | null;
  readonly keys: readonly string[];
}

/** The label calls of the office that a territory follows, as they were last read. */
export interface OfficeLabelCalls {
  readonly office: { readonly name: string; readonly url: string };
  readonly calls: { id: string; file: Record<string, unknown> }[];
}

export interface NamedSubject {
  readonly title: Said;
  readonly territoryId: string;
  readonly isRehearsal: boolean;
}

export interface RecordTab {
  readonly path: string;
  readonly label: string;
  readonly current: boolean;
}

/** What frames every page: composed by `app.ts`, which alone knows the whole site map. */
export interface SiteFrame {
  readonly nav: readonly NavLink[];
  /** Without the legal pages, which every footer has. */
  readonly footer?: readonly NavLink[];
  /** Every section of the site, in a menu or not. */
  readonly sections?: readonly NavLink[];
  /** The sections that have nothing to show, without the territory's prefix. */
  readonly emptyPaths?: readonly string[];
  /** The path of the page on which to subscribe, list a company or become a member. */
  readonly joinPath?: string | undefined;
  /** The reader is signed in, and asked to see the site as a visitor. */
  readonly isVisitorView?: boolean;
  readonly areasOff?: readonly Area[];
  /** The site's compliance with the RGAA, which the footer states. */
  readonly accessibility?: 'none' | 'partial' | 'full';
  /** The path of this site's search page. */
  readonly searchPath?: string;
  /** The path of the form with which a person joins the community, while it is open. */
  readonly subscribePath?: string | undefined;
  /** The path of this site's link preview images. */
  readonly previewPath?: string;
  readonly toolsOf?: (visit: Visit) => Promise<readonly MandateTools[]>;
  readonly publicPages?: readonly PublicPages[];
  /** Those of these paths at which this reader finds no page. Callers use `followLinks`. */
  readonly closedPages?:
    | ((ctx: Ctx, reader: Viewer, paths: readonly string[]) => Promise<string[]>)
    | undefined;
  /** Set on a signed-in person's working pages, which are drawn in the shell. */
  readonly menu?: WorkspaceMenu | undefined;
  /** Set on all the pages of one record, such as a dossier. */
  readonly record?: {
    /** The page's own become small buttons. */
    readonly tabs: readonly RecordTab[];
    /** Drawn above the body. */
    readonly notice?: VNode | null;
    /** Whether the reader may follow a crumb. */
    opens(path: string): boolean;
  };
  /** Set on a demo's pages when its example has a story. `bar` says where it stands, while it is being played. */
  readonly story?: { readonly path: string; readonly bar: VNode | null } | undefined;
  /** Set on public English pages: the texts to mark as French. */
  readonly frenchTexts?: readonly FrenchTexts[] | undefined;
  readonly identity: SiteIdentity;
  /** Where messages go: to a mail server, to the demo's visible outbox, or nowhere. */
  readonly mail: 'smtp' | 'outbox' | 'none';
  /** Demo mode: visible outbox and « entrer comme »; never on an instance that sends real mail. */
  readonly demo: boolean;
  /** Started with `--demo`: strangers may use the demo. */
  readonly publicDemo?: boolean;
  /** Its administrator said that it is a test copy: every page says so, and none is indexed. */
  readonly isCopy?: boolean;
  /** The Grenoble example is loaded: its signature stands in the header, with the notice about fictitious people. */
  readonly example: boolean;
  /** Where the public reaches this instance, without a final slash: for feeds, links in mails, and PDFs. */
  readonly publicUrl: string;
  /** Wraps a page's body, for the forms in it. They are a layer above the page. */
  readonly PageForms: (props: { visit: Visit; children: ComponentChildren }) => VNode;
  /** Whether the posted form was already accepted. The journal, which knows it, is a layer above the forms. */
  readonly wasSubmitted: (
    ctx: Ctx,
    keys: { readonly once: string; readonly key: string; readonly content: string },
  ) => Promise<boolean>;
  /** The published documents of the modules above the register that name one of these organisations. */
  readonly publicationsNaming?: (
    visit: Visit,
    actors: readonly { readonly slug: string; readonly name: string }[],
  ) => Promise<readonly Publication[]>;
  /** Renames the site that bore its territory's name. Answers the journal's entries. */
  readonly renameSite?: (
    tx: Tx,
    territory: { readonly id: string; readonly before: string; readonly name: string },
  ) => Promise<readonly { readonly event: string; readonly subject: string }[]>;
  /** Asks the office to confirm an applicant's address. Answers the journal's entries. */
  readonly requestOwnSite?: (
    tx: Tx,
    request: { readonly territoryId: string; readonly name: string; readonly url: string },
    at: Date,
  ) => Promise<readonly { readonly event: string; readonly subject: string }[]>;
  /** A territory's label, as checked on its office's site. Null if it has none, or got it after `by`. */
  readonly labelMention?: (ctx: Ctx, territoryId: string, by?: string) => Promise<LabelMention | null>;
  readonly officeLabelCalls?: (ctx: Pick<Ctx, 'db'>, territoryId: string) => Promise<OfficeLabelCalls | null>;
  readonly applicantSite?: (ctx: Pick<Ctx, 'db'>, territoryId: string) => Promise<ApplicantSite | null>;
  /** The public applications, by the subject under which lower modules know them. */
  readonly namedSubjects?: (ctx: Pick<Ctx, 'db'>) => Promise<ReadonlyMap<string, NamedSubject>>;
  /** The ids of this subject's commitments whose council rejected the resolution. */
  readonly rejectedPledges?: (ctx: Pick<Ctx, 'db'>, subject: string) => Promise<string[]>;
  /** Of these amounts in cents, by commitment, those that were received in full, with the year. */
  readonly paidPledges?: (
    ctx: Pick<Ctx, 'db'>,
    pledges: ReadonlyMap<string, number>,
  ) => Promise<Map<string, string>>;
  /** Today's address of the site from which a dossier was imported. */
  readonly presentSiteOf?: (visit: Visit, subject: string) => Promise<string | null>;
  /** What the network has read of the territory that holds this label: each measure's latest figure first. */
  readonly labelFigures?: (visit: Visit, slug: string) => Promise<readonly ReportedFigure[]>;
  /** What an annual report has published of a candidature's plan. */
  readonly publishedReview?: (
    visit: Visit,
    candidature: { readonly id: string; readonly organisationId: string },
  ) => Promise<VNode | null>;
  readonly labelResults?: LabelResults<Visit>;
  readonly jobsSince?: (
    visit: Visit,
    title: SinceTitle,
    chosen: readonly ChosenCompany[],
  ) => Promise<VNode | null>;
  /** The reader's team and its saved views of the list at this path; null for a reader without a team. */
  readonly listViews?: (
    visit: Visit,
    path: string,
  ) => Promise<{ readonly id: string; readonly views: readonly ListView[] } | null>;
  readonly companyGroups?: (ctx: Ctx) => Promise<CompanyGroups>;
  readonly comingMissions?: (visit: Visit) => Promise<readonly AgendaEntry[]>;
  /** Names what links to these pages, posts or events. */
  readonly LinksTo?: (props: { visit: Visit; ids: readonly string[] }) => VNode;
  readonly network?: NetworkReads;
  readonly styleHref: string;
  readonly scriptHref: string;
  /** Fetched with the style sheet, so that the text does not move when the font arrives. */
  readonly fontHref?: string | undefined;
  readonly mapLibrary: MapLibrary;
  /** The ground laid under live maps; null where nobody gave one. */
  readonly basemap: BasemapStyle | null;
  /** Absent where no map service may be contacted, as in tests. */
  readonly onlineMaps?: OnlineMaps | undefined;
  /** The private addresses and ranges that webhooks may go to. */
  readonly webhookAllow?: readonly string[] | undefined;
  /** Those at which the sites of a network may be read. */
  readonly networkAllow?: readonly string[] | undefined;
  /** Absent where the application runs without a server, as in tests. */
  readonly hostingProblems?: (() => Promise<readonly HostingProblem[]>) | undefined;
}

/** One request, as a screen receives it. */
export interface Visit {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  /** The same with their mandates in other territories and councils. */
  readonly person?: Viewer;
  readonly lang: Lang;
  readonly url: URL;
  /** The path without its language prefix. */
  readonly address: string;
  /** The same without the prefix of a territory or a council. */
  readonly path: string;
  readonly params: Readonly<Record<string, string>>;
  readonly request: Request;
  readonly site: SiteFrame;
  /** The live number when the visit began: what it reads is at least that fresh. */
  readonly began: number;
  /** The address of a path in the reader's language, within the territory or council being read. */
  href(path: string): string;
  /** The small form that was posted (urlencoded or multipart, up to 1 MB); read once. */
  form(): Promise<Form>;
  cookie(name: string): string | null;
  /** For event streams: the page at this path as a visitor without an account gets it, gzipped and in base64. */
  publicPage?(path: string): Promise<string | undefined>;
}

export type Screen = (visit: Visit) => Promise<Response> | Response;

/** A link to a published document. */
export interface Publication {
  readonly path: string;
  readonly label: string;
}

/** A figure that a territory publishes, with where it was read. */
export interface ReportedFigure {
  readonly name: Said;
  readonly text: Said;
  readonly definition: Said;
  readonly coverage: Said;
  /** A year or a day. */
  readonly asOf: string;
  readonly readOn: string;
  readonly source: { readonly name: string; readonly url: string | null };
}
