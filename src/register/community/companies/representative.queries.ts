import type { CompanyVisit } from './company.rules.ts';
import { readPeople } from './people.queries.ts';

interface Representative {
  readonly name: string;
  readonly jobTitle: string | null;
}

/** Whom a form suggests as the company's representative: the reader if they are a manager, or else its first one. */
export async function representativeOf({ ctx, company }: CompanyVisit): Promise<Representative | null> {
  const people = (await readPeople(ctx, [company])).get(company.id) ?? [];
  const managers = people.filter((one) => one.role === 'company_manager');
  const manager = managers.find((one) => one.email === company.reader.email) ?? managers[0];
  return manager?.name ? { name: manager.name, jobTitle: manager.jobTitle } : null;
}
