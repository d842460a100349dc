export const pastPath = '/labels/anterieurs';
export const territoriesPath = '/labels/territoires';
export const importsPath = '/labels/imports';

export function correctionPath(slug: string): string {
  return `${pastPath}/${slug}/correction`;
}

/** A withdrawn label keeps its address, since its credentials name it: the next one of that title gets a number. */
export function freeSlug(base: string, withdrawn: ReadonlySet<string>): string {
  let slug = base;
  for (let number = 2; withdrawn.has(slug); number += 1) slug = `${base}-${number}`;
  return slug;
}
