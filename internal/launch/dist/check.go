package dist

import (
	"archive/zip"
	"context"
	"fmt"
	"io"
)

// Check returns an error if the jar of the server is damaged, or if java, as in Settings, cannot run it.
func (d *Distribution) Check(ctx context.Context, java string) error {
	jar, err := zip.OpenReader(d.jar())
	if err != nil {
		return err
	}
	defer jar.Close()

	for _, file := range jar.File {
		if err := verifyChecksum(file); err != nil {
			return fmt.Errorf("expected an intact %s, found a damaged %s (%w): build or download it again", serverJar, file.Name, err)
		}
	}

	_, err = d.findJava(ctx, java)
	return err
}

func verifyChecksum(file *zip.File) error {
	content, err := file.Open()
	if err != nil {
		return err
	}
	defer content.Close()

	_, err = io.Copy(io.Discard, content)
	return err
}
