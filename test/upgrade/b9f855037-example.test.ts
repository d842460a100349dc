import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('b9f855037-example');
testBackup('b9f855037-example', 'embedded');
