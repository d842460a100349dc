import type { VNode } from 'preact';
import { z } from 'zod';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { offered } from '#kit/context/areas.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import {
  type ApiOperation,
  type ApiTag,
  apiTags,
  describedApi,
  openApi,
  type PublicApi,
} from './api.rules.ts';
import { apiWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly api: PublicApi;
  readonly operation: ApiOperation;
}

/** A shape with two names gets the first. */
const shapeNames = memoize((api: PublicApi): ReadonlyMap<unknown, string> => {
  const named = Object.entries(api.shapes).map(([name, shape]) => [shape, name] as const);
  return new Map(named.reverse());
});

/** One address of the API: what it takes, what it answers. */
export function OperationCard({ visit, api, operation }: Props) {
  const { lang } = visit;
  const w = inLang(apiWords, lang);
  const nameOf = (shape: unknown) => shapeNames(api).get(shape);
  const { id, method, path, title, description, token, parameters, fields, body, answers } = operation;
  return (
    <details id={`op-${id}`}>
      <summary>
        {title[lang]}{' '}
        <code class="hash">
          {method} {visit.href(path)}
        </code>
      </summary>
      <div class="stack" data-gap="small">
        {description && <p>{description[lang]}</p>}
        {token && <p>{w.token[token]}</p>}
        {parameters.length > 0 && (
          <>
            <h3>{w.parameters}</h3>
            <ul>
              {parameters.map((one) => (
                <li key={one.name}>
                  <code>{one.name}</code> : {one.said[lang]}
                  {one.example !== '' && (
                    <>
                      {' '}
                      ({w.example} : <code class="hash">{one.example}</code>)
                    </>
                  )}
                </li>
              ))}
            </ul>
          </>
        )}
        {fields.length > 0 && (
          <>
            <h3>{w.fields}</h3>
            <ul>
              {fields.map((one) => (
                <li key={one.name}>
                  <code>{one.name}</code> : {one.said[lang]} (<code>{nameOf(one.shape)}</code>)
                </li>
              ))}
            </ul>
          </>
        )}
        {body && <BodyFields heading={w.body} name={nameOf(body.shape)} shape={body.shape} />}
        <h3>{w.answer}</h3>
        <ul>
          {answers.map((one) => (
            <li key={`${one.status} ${one.type}`}>
              {one.status} : {one.said[lang].replace(/\.$/, '')}
              {one.type !== null && (
                <>
                  , <code>{one.type}</code>
                </>
              )}
              {nameOf(one.shape) && (
                <>
                  {' '}
                  (<code>{nameOf(one.shape)}</code>)
                </>
              )}
            </li>
          ))}
        </ul>
      </div>
    </details>
  );
}

function BodyFields(props: { heading: string; name: string | undefined; shape: z.ZodType }): VNode {
  const fields = props.shape instanceof z.ZodObject ? Object.keys(props.shape.shape) : [];
  return (
    <>
      <h3>{props.heading}</h3>
      <p>
        <code>{props.name}</code> ({fields.join(', ')})
      </p>
    </>
  );
}

/** What the top knows of the reconciliation services: their addresses, and what each feature of a candidate means. */
export interface Reconciliation {
  readonly services: readonly { readonly path: string; readonly name: Said }[];
  readonly features: Readonly<Record<string, Said>>;
}

/** GET /api: the API as people read it, from the same list as its description for programs. */
export function showApi(whole: PublicApi, { services, features }: Reconciliation): Screen {
  return (visit) => {
    const { lang, site } = visit;
    const api = describedApi(whole, site.example);
    const w = inLang(apiWords, lang);
    const operations = offered(site, api.operations);
    const tags = Object.entries(apiTags).filter(([tag]) => operations.some((one) => one.tag === tag));
    return page(visit, {
      title: w.title,
      description: w.description,
      crumbs: [{ path: '/donnees', label: { fr: 'Données ouvertes', en: 'Open data' }[lang] }],
      heading: { lead: w.lead },
      body: (
        <>
          <ul class="prose">
            {w.rules.map((rule) => (
              <li key={rule}>{rule}</li>
            ))}
          </ul>
          <p>
            {w.machine} <a href={visit.href('/api/openapi.json')}>{w.openApi}</a>
          </p>
          <nav aria-label={w.contents}>
            <ul>
              {tags.map(([tag, said]) => (
                <li key={tag}>
                  <a href={`#${tag}`}>{said[lang]}</a>
                </li>
              ))}
            </ul>
          </nav>
          {tags.map(([tag, said]) => (
            <section key={tag} class="stack" aria-labelledby={tag}>
              <h2 id={tag}>{said[lang]}</h2>
              {tag === 'v1' && (
                <ul class="prose">
                  {w.v1.map((rule) => (
                    <li key={rule}>{rule}</li>
                  ))}
                </ul>
              )}
              {(tag as ApiTag) === 'reconciliation' && (
                <>
                  <div class="panel stack" data-gap="small">
                    <h3 class="panel-title">{w.refineTitle}</h3>
                    <ol>
                      {w.refine.map((step) => (
                        <li key={step}>{step}</li>
                      ))}
                    </ol>
                    <ul>
                      {services.map(({ path, name }) => (
                        <li key={path}>
                          {name[lang]} : <code class="hash">{site.publicUrl + visit.href(path)}</code>
                        </li>
                      ))}
                    </ul>
                  </div>
                  <div class="stack" data-gap="small">
                    <h3>{w.features}</h3>
                    <p>{w.featuresHint}</p>
                    <dl class="facts">
                      {Object.entries(features).map(([name, meaning]) => (
                        <div key={name} id={`feature-${name}`}>
                          <dt>
                            <code>{name}</code>
                          </dt>
                          <dd>{meaning[lang]}</dd>
                        </div>
                      ))}
                    </dl>
                  </div>
                </>
              )}
              <div class="panel stack" data-gap="small">
                {operations
                  .filter((operation) => operation.tag === tag)
                  .map((operation) => (
                    <OperationCard key={operation.id} visit={visit} api={api} operation={operation} />
                  ))}
              </div>
            </section>
          ))}
        </>
      ),
    });
  };
}

/** GET /api/openapi.json: the API as programs read it. The list is given by the top, which alone knows every module. */
export function showOpenApi(api: PublicApi): Screen {
  return ({ lang, site }) => {
    const w = inLang(apiWords, lang);
    const words = { title: `Totem : ${w.title}`, description: [w.lead, ...w.rules, ...w.v1].join('\n\n') };
    return json(openApi(describedApi(api, site.example), words, site.publicUrl, lang));
  };
}
