import assert from 'node:assert/strict';
import { test } from 'node:test';
import { roleWithOrganisation } from './organisation-name.ts';

test('a role is followed by its organisation, unless that is the instance', () => {
  assert.equal(roleWithOrganisation('rédacteur', 'Digital Grenoble'), 'rédacteur, Digital Grenoble');
  assert.equal(
    roleWithOrganisation('administrateur du site', 'Cette instance de Totem'),
    'administrateur du site',
  );
});
