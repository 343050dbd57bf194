<script lang="ts">
  import { getEditing } from '../app/parts';
  import Editor from '../edit/Editor.svelte';
  import ShareDialog from '../export/ShareDialog.svelte';
  import HideCopiesQuestion from '../hidden/HideCopiesQuestion.svelte';
  import HideQuestion from '../hidden/HideQuestion.svelte';
  import type { Question, Subject } from './actions.svelte';
  import DateQuestion from './DateQuestion.svelte';
  import LabelQuestion from './LabelQuestion.svelte';
  import PurgeQuestion from './PurgeQuestion.svelte';

  interface Props {
    question: Question;
    subject: Subject;
  }

  const { question, subject }: Props = $props();
  const { actions } = getEditing();
</script>

{#if question === 'tag'}
  <LabelQuestion list="tags" {subject} />
{:else if question === 'album'}
  <LabelQuestion list="albums" {subject} />
{:else if question === 'person'}
  <LabelQuestion list="people" {subject} />
{:else if question === 'date'}
  <DateQuestion {subject} />
{:else if question === 'edit' && subject.row}
  <Editor row={subject.row} />
{:else if question === 'export' || question === 'share'}
  <ShareDialog
    {subject}
    first={question === 'export' ? 'self' : undefined}
    onclose={() => actions.dismiss()}
  />
{:else if question === 'hide'}
  <HideQuestion {subject} />
{:else if question === 'hide-copies'}
  <HideCopiesQuestion {subject} />
{:else if question === 'purge'}
  <PurgeQuestion {subject} />
{/if}
