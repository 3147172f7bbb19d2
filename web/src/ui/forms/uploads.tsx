/** Choosing, uploading and arranging pictures. */
import './uploads.css';

import { type DragEvent, useRef, useState } from 'react';

import { pictureTypes, uploadPicture } from '../../api/pictures';
import { useTexts } from '../../texts/language';
import { Button } from '../button';
import { Icon } from '../icons';
import { Photo } from '../photo';
import { ProblemNote, problemText } from '../problem';

interface Upload {
  key: string;
  /** Set when the picture is stored. */
  id?: string;
  /** Address of the chosen file in this browser, until then. */
  preview?: string;
  progress?: number;
}

/** A list of at most `max` pictures. Added files are uploaded one after the other. */
export function useUploads(max: number, stored: string[] = []) {
  const t = useTexts();
  const [list, setList] = useState<Upload[]>(stored.map((id) => ({ key: id, id })));
  const [problems, setProblems] = useState<string[]>([]);
  const latest = useRef(list);
  const queue = useRef(Promise.resolve());
  const failures = useRef(0);
  const change = (next: Upload[]) => setList((latest.current = next));
  const remove = (key: string) => change(latest.current.filter((one) => one.key !== key));
  const replace = (next: Upload) => change(latest.current.map((one) => (one.key === next.key ? next : one)));

  async function upload(file: File, key: string) {
    try {
      if (!latest.current.some((one) => one.key === key)) return;
      const id = await uploadPicture(file, (progress) => replace({ key, preview: key, progress }));
      if (latest.current.some((one) => one.id === id)) remove(key);
      else replace({ key, id });
    } catch (error) {
      ++failures.current;
      remove(key);
      setProblems((known) => [...known, `${file.name}: ${problemText(t, error as Error)}`]);
    } finally {
      URL.revokeObjectURL(key);
    }
  }
  function add(files: File[]) {
    if (files.length === 0) return;
    if (max === 1) change([]);
    const room = max - latest.current.length;
    setProblems(files.length > room ? [t.pictures.tooMany({ max })] : []);
    for (const file of files.slice(0, room)) {
      const key = URL.createObjectURL(file);
      change([...latest.current, { key, preview: key, progress: 0 }]);
      queue.current = queue.current.then(() => upload(file, key));
    }
  }
  function move(key: string, to: number) {
    const next = latest.current.filter((one) => one.key !== key);
    next.splice(to, 0, ...latest.current.filter((one) => one.key === key));
    change(next);
  }
  /** Waits for the uploads, and returns the ids in their order; undefined if one failed meanwhile. */
  async function finish(): Promise<string[] | undefined> {
    const before = failures.current;
    while (latest.current.some((one) => !one.id)) await queue.current;
    return failures.current === before ? latest.current.map((one) => one.id!) : undefined;
  }
  return { list, problems, add, remove, move, finish, clear: () => change([]) };
}
type Uploads = ReturnType<typeof useUploads>;

/** Returns the properties of an element on which files can be dropped. */
export function useFileDrop(onFiles: (files: File[]) => void) {
  const [isOver, setOver] = useState(false);
  const handle = (isDropped: boolean) => (event: DragEvent) => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    setOver(!isDropped);
    if (isDropped) onFiles([...event.dataTransfer.files]);
  };
  return {
    'data-file-over': isOver || undefined,
    onDragOver: handle(false),
    onDrop: handle(true),
    onDragLeave: () => setOver(false),
  };
}

interface FileButtonProps {
  label: string;
  onFiles: (files: File[]) => void;
  multiple?: boolean;
  isIcon?: boolean;
}

export function FileButton({ label, onFiles, multiple, isIcon }: FileButtonProps) {
  return (
    <label className={`button file-button ${isIcon ? 'round' : 'secondary'}`}>
      <Icon name="camera" />
      <span className={isIcon ? 'hidden' : undefined}>{label}</span>
      <input
        className="hidden"
        type="file"
        accept={pictureTypes}
        multiple={multiple}
        onChange={({ target }) => {
          onFiles([...(target.files ?? [])]);
          target.value = ''; // so that the same file can be chosen again
        }}
      />
    </label>
  );
}

/** The pictures with their progress. They are reordered by dragging, or by buttons. */
export function UploadList({ uploads: { list, problems, move, remove } }: { uploads: Uploads }) {
  const t = useTexts();
  const dragged = useRef<string>(undefined);
  return (
    <>
      <ol className="uploads" hidden={list.length === 0}>
        {list.map(({ key, id, preview, progress }, index) => (
          <li
            key={key}
            draggable
            onDragStart={() => (dragged.current = key)}
            onDragEnd={() => (dragged.current = undefined)}
            onDragOver={(event) => dragged.current && event.preventDefault()}
            onDrop={() => dragged.current && move(dragged.current, index)}
          >
            <span className="picture">
              <Photo id={id} sizes="15rem" alt={t.pictures.nth({ number: index + 1 })}>
                {preview ? <img className="photo" src={preview} alt="" /> : t.pictures.unavailable}
              </Photo>
            </span>
            {index === 0 && list.length > 1 && <strong>{t.pictures.cover}</strong>}
            {!id && <progress value={progress} aria-label={t.pictures.uploading} />}
            <div>
              {list.length > 1 && (
                <Button
                  kind="round"
                  aria-label={t.pictures.earlier({ number: index + 1 })}
                  onPress={() => move(key, (index + list.length - 1) % list.length)}
                >
                  <Icon name="back" />
                </Button>
              )}
              <Button kind="round" aria-label={t.pictures.remove({ number: index + 1 })} onPress={() => remove(key)}>
                <Icon name="close" />
              </Button>
              {list.length > 1 && (
                <Button
                  kind="round"
                  aria-label={t.pictures.later({ number: index + 1 })}
                  onPress={() => move(key, (index + 1) % list.length)}
                >
                  <Icon name="forward" />
                </Button>
              )}
            </div>
          </li>
        ))}
      </ol>
      {problems.map((text, index) => (
        <ProblemNote key={index}>{text}</ProblemNote>
      ))}
    </>
  );
}

export function PicturesField({ uploads }: { uploads: Uploads }) {
  const t = useTexts();
  return (
    <div className="drop-area" role="group" aria-label={t.pictures.title} {...useFileDrop(uploads.add)}>
      <UploadList uploads={uploads} />
      <FileButton label={t.pictures.add} onFiles={uploads.add} multiple />
      <p className="quiet">{t.pictures.hint}</p>
    </div>
  );
}
