// What a module declares to offer one kind of record under /api/v1. See docs/reference/extending.md#an-api-resource.
import type { z } from 'zod';
import type { Lang, Said } from '../base/i18n.ts';
import type { Result } from '../base/result.ts';
import type { Ctx } from '../context/ctx.ts';
import type { Viewer } from '../context/viewer.ts';
import type { Tx } from '../db/database.ts';
import type { Gate } from '../http/route.ts';
import type { SiteFrame } from '../http/visit.ts';
import type { Page, PageRequest } from './paging.ts';
import type { ApiFault } from './problem.ts';

/** In a read, `viewer` holds all the mandates of the token's owner: ask `mayWithAny`. */
export interface ApiRequest {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  readonly lang: Lang;
  readonly publicUrl: string;
  /** The token is older than the resources that set `needsFullToken`, and must not get their private data another way. */
  readonly hasLimitedToken?: boolean;
}

/** Runs under one mandate, in its territory. `ctx.db` is the request's transaction, which every action joins. */
export interface WriteRequest extends ApiRequest {
  /** Null unless the resource `sendsMail`. */
  readonly site: SiteFrame | null;
}

export interface ApiRecord {
  readonly id: string;
  /** Replaces the id in the record's address. */
  readonly slug?: string;
  /** The slug of the territory whose team may write it. */
  readonly territory?: string | null;
}

export interface RecordVersion {
  readonly id: string;
  readonly version: string;
}

export interface Filter<Value = unknown> {
  /** Reads the parameter's text. With an array, the parameter may be repeated. */
  readonly shape: z.ZodType<Value>;
  readonly said: Said;
}

/** The id of the record as it is after the write. */
export type Written = Result<string, ApiFault>;

/** An input holds the fields that passed their shape. The actions run even if others did not, so that one answer names every fault. */
export interface Writes<Item = ApiRecord, Input = object> {
  readonly writers: Gate;
  readonly created: z.ZodObject;
  readonly patch: z.ZodObject;
  /** What DELETE does. */
  readonly removal: Said;
  readonly sendsMail?: true;
  /** Takes the lock that the actions take, so that the record cannot change between `If-Match` and the write. */
  lock(tx: Tx, request: ApiRequest, id: string): Promise<unknown>;
  create(request: WriteRequest, input: Partial<Input>): Promise<Written>;
  /** `input` has only the fields that differ from `current`. */
  update(request: WriteRequest, current: Item, input: Partial<Input>): Promise<Written>;
  remove(request: WriteRequest, current: Item): Promise<Written>;
}

export interface Resource<Item extends ApiRecord = ApiRecord, Filters = object, Input = object> {
  /** In the address: `actors`. */
  readonly name: string;
  /** In the names of shapes and operations: `Actor`. */
  readonly singular: string;
  readonly title: Said;
  /** What the list holds, and who sees what. */
  readonly description: Said;
  /** Its lists take `territory`, and get it in `ctx.territory`. */
  readonly byTerritory: boolean;
  /** Whether `find` also takes a slug. */
  readonly hasSlugAddress?: true;
  readonly readers: Gate;
  /** For a resource added after tokens were issued: a limited token reads only what is public of it, and writes nothing. */
  readonly needsFullToken?: true;
  readonly record: z.ZodType<Item>;
  /** With `visibility=public`, `list` is called as for a visitor, whatever the token. */
  readonly filters: { readonly [Name in keyof Filters]: Filter<Filters[Name]> };
  /** The filters that give records which the list otherwise leaves out, such as `{ archived: true }`. */
  readonly otherLists?: readonly Partial<NoInfer<Filters>>[];
  /** The `versionOf` each record of the unfiltered list, where reading it whole takes too long. */
  versions?(request: ApiRequest): Promise<readonly RecordVersion[]>;
  list(request: ApiRequest, filters: Partial<Filters>, page: PageRequest): Promise<Page<Item>>;
  /** In any territory. Null also when the viewer may not see it. */
  find(request: ApiRequest, id: string): Promise<Item | null>;
  readonly writes?: Writes<Item, Input>;
}

/** Infers a resource's types from its shapes. */
export function declareResource<Item extends ApiRecord, Filters extends object, Input extends object>(
  resource: Resource<Item, Filters, Input>,
): Resource {
  return resource;
}
