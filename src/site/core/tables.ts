import type { Said } from '#kit/base/i18n.ts';
import type { Area } from '#kit/context/areas.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { Syntax } from '#kit/formats/rich-text.ts';
import type { Identity } from './identity.rules.ts';
import type { Placement } from './menu.rules.ts';
import type { PageContent } from './page.rules.ts';
import type { Activity } from './settings.rules.ts';

/** Where what a post reports was read. */
export interface PostSource {
  readonly title: string;
  /** Empty for an internal document. */
  readonly url: string;
}

/** A PDF file of a team's page. */
export interface PageDocument {
  readonly id: string;
  readonly sha256: string;
  readonly title: Said;
  readonly bytes: number;
}

/** A news item, or a page that the team added to its site. */
export type PostKind = 'news' | 'page' | 'deleted_page';

export type SiteTables = {
  'site.set_up_link': { single: true; token_hash: string; created_at: Date; used_at: Date | null };
  'site.settings': {
    single: true;
    time_zone: string;
    runs: Jsonb<Activity[]>;
    areas_off: Jsonb<Area[]> | null;
    opens_on_application: boolean;
  };
  'site.identity': { territory_id: string | null; content: Jsonb<Identity> };
  'site.page_version': {
    territory_id: string | null;
    /** A page's name, or the id of an added page's post. */
    page: string;
    number: number;
    at: Date;
    content: Jsonb<PageContent>;
    draft: boolean;
  };
  'site.page_image': { id: string; territory_id: string | null; page: string; sha256: string };
  'site.post': {
    territory_id: string | null;
    id: string;
    slug: string;
    former_slugs: Defaulted<string[]>;
    happened_on: PartialDate | null;
    published_at: Date;
    author_id: string | null;
    source: PostSource | null;
    kind: PostKind;
    address: string | null;
    placement: Placement | null;
    sort_order: number | null;
    label_call: string | null;
    documents: Jsonb<PageDocument[]> | null;
    publish_at: Date | null;
    deleted_at: Date | null;
  };
  'site.page_address': { post_id: string; address: string; territory_id: string | null };
  'site.post_version': {
    post_id: string;
    number: number;
    at: Date;
    title_fr: string;
    title_en: string;
    body_fr: string;
    body_en: string;
    syntax: Syntax;
  };
  'site.post_withdrawal': { post_id: string; at: Date; reason: string };
  'site.post_draft': { post_id: string };
  'site.post_image': {
    id: string;
    /** Null for a picture inside a text, which has the site's `territory_id` and no description. */
    post_id: string | null;
    territory_id: string | null;
    sha256: string;
    width: number;
    height: number;
    alt_fr: string | null;
    alt_en: string | null;
    credit: string | null;
    added_at: Date;
  };
};
